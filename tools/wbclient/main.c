/* wbclient: the command line of a wbcache cluster. Runs one command from the arguments, or many commands from
 * standard input. This file parses the options before the command; tools/README.md lists the other files. */
#include <getopt.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "proto/base/alloc.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/commands.h"
#include "tools/wbclient/repl.h"
#include "tools/wbclient/suggest.h"
#include "wb_version.h"

static const char options_help[] =
    "Options:\n"
    "  --cluster HOST:PORT,...  nodes to ask first ($WBCACHE_CLUSTER); the default port is " ARGS_DEFAULT_PORT
    "\n"
    "  --json                   print one JSON object a line, also for errors\n"
    "  --deadline MS            how long each command may take (default 5000)\n"
    "  --flushed                writes return when they are in PostgreSQL\n"
    "  --no-pipeline            from a pipe: send each line only when the one before it is answered\n"
    "  --user NAME              log in as NAME ($WBCACHE_USER)\n"
    "  --password-file FILE     with this password ($WBCACHE_PASSWORD_FILE, or $WBCACHE_PASSWORD)\n"
    "  --tls                    connect with TLS ($WBCACHE_TLS=1); each of the next four implies it\n"
    "  --tls-ca FILE            the CAs to trust ($WBCACHE_TLS_CA; default: the system's)\n"
    "  --tls-cert FILE          this client's certificate ($WBCACHE_TLS_CERT)\n"
    "  --tls-key FILE           its key ($WBCACHE_TLS_KEY; default: in the certificate's file)\n"
    "  --tls-server-name NAME   expect NAME in certificates, not the host ($WBCACHE_TLS_SERVER_NAME)\n"
    "  --help, --version";

static void print_usage(void)
{
    puts("Usage: wbclient [OPTIONS] [COMMAND [ARGUMENTS]]\n"
         "\n"
         "Without a COMMAND: an interactive shell on a terminal, else commands are read line by line.\n");
    puts(options_help);
    puts("They may also follow the COMMAND, wherever they cannot be a key or a value.\n"
         "\n"
         "Commands:");
    const struct bytes help = bytes_from_text("help");
    struct session s = {0};
    (void)command_run(&s, &help, 1);
    puts("\n`wbclient help COMMAND` shows more.\n"
         "In the shell, put words with blanks in double quotes, where \\xNN is any byte.\n"
         "Exit codes: 0 done, 1 no such key, 2 wrong usage, 3 the outcome of a write is unknown, 4 failed,\n"
         "5 the condition does not hold, 6 done and replicated, but not in PostgreSQL by the deadline,\n"
         "7 done and replicated, but PostgreSQL refuses the row, 8 differences remain after verify,\n"
         "or the source of import --prune was written meanwhile.\n"
         "With many commands from a pipe: the highest code of all.");
}

/* Suggest an option for the mistyped @word. getopt has already printed the error. */
static int print_option_advice(const char *word)
{
    struct suggestion meant = {.typed = bytes_of(word, strcspn(word, "="))};
    suggest_options(&meant, options_help);
    if (meant.edits > 0) {
        fprintf(stderr, "Did you mean %.*s? ", (int)meant.best.len, (const char *)meant.best.data);
    }
    fputs("See wbclient --help.\n", stderr);
    return EXIT_USAGE;
}

/* Parse the options. Returns -1, or the code to exit with. */
static int parse_command_line(int argc, char **argv, struct session *s)
{
    enum { TLS = 1024 };
    static const struct option options[] = {
        {"cluster", required_argument, NULL, 'c'},
        {"deadline", required_argument, NULL, 'd'},
        {"flushed", no_argument, NULL, 'f'},
        {"json", no_argument, NULL, 'j'},
        {"no-pipeline", no_argument, NULL, 'n'},
        {"user", required_argument, NULL, 'u'},
        {"password-file", required_argument, NULL, 'p'},
        /* listed only to be refused: otherwise getopt would take it as short for --password-file */
        {"password", optional_argument, NULL, 'P'},
        {"tls", no_argument, NULL, TLS + TLS_OPTION_ON},
        {"tls-ca", required_argument, NULL, TLS + TLS_OPTION_CA},
        {"tls-cert", required_argument, NULL, TLS + TLS_OPTION_CERT},
        {"tls-key", required_argument, NULL, TLS + TLS_OPTION_KEY},
        {"tls-server-name", required_argument, NULL, TLS + TLS_OPTION_SERVER_NAME},
        {"help", no_argument, NULL, 'h'},
        {"version", no_argument, NULL, 'v'},
        {NULL, 0, NULL, 0},
    };
    /* '+': options end at the command, so that a value may begin with '-'. */
    for (int at = optind, c; (c = getopt_long(argc, argv, "+hj", options, NULL)) != -1; at = optind) {
        if (c >= TLS) {
            s->tls[c - TLS] = optarg != NULL ? optarg : "";
            continue;
        }
        switch (c) {
        case 'c':
            s->cluster = optarg;
            break;
        case 'd':
            if (command_set_deadline(s, bytes_from_text(optarg)) != EXIT_DONE) {
                return EXIT_USAGE;
            }
            break;
        case 'u':
            s->user = optarg;
            break;
        case 'p':
            s->password_file = optarg;
            break;
        case 'P':
            return session_usage(s, "ps would show a password here: use --password-file or WBCACHE_PASSWORD");
        case 'f':
            s->flushed = true;
            break;
        case 'j':
            s->json = true;
            break;
        case 'n':
            s->no_pipeline = true;
            break;
        case 'h':
            print_usage();
            return EXIT_DONE;
        case 'v':
            puts("wbclient " WB_VERSION_TEXT);
            return EXIT_DONE;
        default:
            return print_option_advice(argv[at]);
        }
    }
    return -1;
}

static int run_arguments(struct session *s, char **argv, size_t n)
{
    struct bytes *words = xcalloc(n, sizeof *words);
    for (size_t i = 0; i < n; i++) {
        words[i] = bytes_from_text(argv[i]);
    }
    int result = command_run(s, words, n);
    free(words);
    return result;
}

int main(int argc, char **argv)
{
    struct session s = {.deadline_ms = 5000, .terminal = isatty(STDOUT_FILENO) != 0};
    int result = parse_command_line(argc, argv, &s);
    if (result >= 0) {
        return result;
    }
    if (optind < argc) {
        result = run_arguments(&s, argv + optind, (size_t)(argc - optind));
    } else {
        s.shell = true;
        if (isatty(STDIN_FILENO) && s.terminal) {
            result = repl_interactive(&s);
        } else {
            result = repl_pipe(&s);
        }
    }
    session_disconnect(&s);
    if ((fflush(stdout) != 0 || ferror(stdout)) && result == EXIT_DONE) {
        fputs("wbclient: standard output could not be written: is the disk full?\n", stderr);
        result = EXIT_FAILED;
    }
    if (s.signal != 0) { /* die of the signal, so that a calling script stops too */
        signal(s.signal, SIG_DFL);
        raise(s.signal);
    }
    return result;
}
