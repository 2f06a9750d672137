package blog;

import org.springframework.boot.SpringApplication;

/** Counts with the classes of spring.md: see ../README.md. An error ends the process. */
class Load {
    static void main(String[] args) {
        Views views = SpringApplication.run(Blog.class).getBean(Views.class);
        Thread.setDefaultUncaughtExceptionHandler((_, error) -> {
            error.printStackTrace();
            System.exit(1);
        });
        for (String key : java.util.Arrays.copyOfRange(args, 2, args.length)) {
            long id = Long.parseLong(key.split(":")[1]);
            new Thread(() -> {
                while (true) {
                    views.count(id);
                    IO.println(key + " " + views.current(id));
                }
            }).start();
        }
    }
}
