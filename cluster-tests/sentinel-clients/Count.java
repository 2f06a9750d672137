// Count with the lines of frameworks.md: see README.md.

long countOnce(ToLongBiFunction<String, String> countView, String id, String page)
        throws InterruptedException {
    while (true) {
        try {
            return countView.applyAsLong(id, page);
        } catch (RuntimeException error) {
            System.err.println(error);
            Thread.sleep(100);
        }
    }
}

void count(ToLongBiFunction<String, String> countView, String page, long pauseMs) {
    try {
        while (true) {
            IO.println(page + " " + countOnce(countView, UUID.randomUUID().toString(), page));
            Thread.sleep(pauseMs);
        }
    } catch (InterruptedException error) {
        throw new IllegalStateException(error);
    }
}

void main(String[] args) {
    ToLongBiFunction<String, String> countView =
        args[0].equals("jedis") ? WithJedis::countView : WithLettuce::countView;
    for (String page : Arrays.copyOfRange(args, 2, args.length)) {
        new Thread(() -> count(countView, page, Long.parseLong(args[1]))).start();
    }
}
