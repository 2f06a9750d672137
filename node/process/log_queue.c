#include "node/process/log_queue.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "proto/base/check.h"
#include "proto/base/log.h"

enum { QUEUE_BYTES = 256 * 1024, LINE_BYTES = 8192, DRAIN_MS = 3000 };

static struct {
    pthread_mutex_t mutex; /* for the ring and `unreported`; never held during a write */
    pthread_cond_t filled;
    char ring[QUEUE_BYTES];
    uint64_t added, taken; /* bytes since the start */
    uint64_t unreported;   /* lines dropped since the last log-dropped */
    _Atomic uint64_t dropped;
    atomic_bool busy; /* a line is queued, or is being written */
    struct logger logger;
} queue;

static size_t queue_take_line(char line[LINE_BYTES])
{
    size_t len = 0;
    while (queue.taken < queue.added && len < LINE_BYTES && (len == 0 || line[len - 1] != '\n')) {
        line[len++] = queue.ring[queue.taken++ % QUEUE_BYTES];
    }
    return len;
}

static ssize_t queue_add(void *cookie, const char *text, size_t len)
{
    pthread_mutex_lock(&queue.mutex);
    for (size_t i = 0; i < len; i++) {
        if (queue.added - queue.taken == QUEUE_BYTES) {
            char oldest[LINE_BYTES];
            queue_take_line(oldest);
            queue.dropped++;
            queue.unreported++;
        }
        queue.ring[queue.added++ % QUEUE_BYTES] = text[i];
    }
    queue.busy = true;
    pthread_cond_signal(&queue.filled);
    pthread_mutex_unlock(&queue.mutex);
    return (ssize_t)len;
}

static void queue_write_line(const char *line, size_t len)
{
    for (size_t written = 0; written < len;) {
        ssize_t n = write(STDERR_FILENO, line + written, len - written);
        if (n >= 0) {
            written += (size_t)n;
        } else if (errno == EAGAIN) { /* another process has set O_NONBLOCK */
            poll(&(struct pollfd){.fd = STDERR_FILENO, .events = POLLOUT}, 1, -1);
        } else if (errno != EINTR) {
            queue.dropped++;
            return;
        }
    }
}

static void *queue_run_writer(void *unused)
{
    for (;;) {
        pthread_mutex_lock(&queue.mutex);
        while (queue.taken == queue.added) {
            queue.busy = false;
            pthread_cond_wait(&queue.filled, &queue.mutex);
        }
        char line[LINE_BYTES];
        size_t len = queue_take_line(line);
        uint64_t lines = 0;
        if (queue.added - queue.taken < QUEUE_BYTES / 2) { /* the report must not push out another line */
            lines = queue.unreported;
            queue.unreported = 0;
        }
        pthread_mutex_unlock(&queue.mutex);
        queue_write_line(line, len);
        if (lines > 0) {
            log_warn(&queue.logger, "log-dropped",
                "lines=%" PRIu64 " total=%" PRIu64 " detail=\"the reader of this log did not keep up\"",
                lines, log_queue_dropped());
        }
    }
    return NULL;
}

bool log_queue_drain(void)
{
    for (unsigned ms = 0; queue.busy && ms < DRAIN_MS; ms++) {
        poll(NULL, 0, 1);
    }
    return !queue.busy;
}

static void queue_on_exit(void)
{
    log_queue_drain();
}

void log_queue_start(uint64_t node_id)
{
    static char buffer[LINE_BYTES];
    struct stat file;
    if (fstat(STDERR_FILENO, &file) != 0 || S_ISREG(file.st_mode)) {
        return;
    }
    FILE *stream = fopencookie(NULL, "w", (cookie_io_functions_t){.write = queue_add});
    CHECK(stream != NULL);
    setvbuf(stream, buffer, _IOLBF, sizeof buffer);
    queue.logger = (struct logger){.out = stream, .level = LOG_WARN, .node_id = node_id};
    pthread_mutex_init(&queue.mutex, NULL);
    pthread_cond_init(&queue.filled, NULL);
    pthread_t writer;
    if (pthread_create(&writer, NULL, queue_run_writer, NULL) != 0) {
        fclose(stream);
        return;
    }
    pthread_detach(writer);
    atexit(queue_on_exit);
    stderr = stream; /* also for CHECK and the libraries */
}

uint64_t log_queue_dropped(void)
{
    return queue.dropped;
}
