#include "tools/bench/wbbench/report.h"

#include <inttypes.h>
#include <stdio.h>

static double ms(uint64_t ns)
{
    return (double)ns / 1e6;
}

double report_per_second(uint64_t count, uint64_t ns)
{
    return ns == 0 ? 0 : (double)count * 1e9 / (double)ns;
}

void report_latencies(const char *name, const struct histogram *h, uint64_t elapsed_ns)
{
    if (h->count == 0) {
        return;
    }
    printf("%-7s %10" PRIu64 " OK  %9.0f/s   p50 %.3f  p99 %.3f  p99.9 %.3f  max %.3f  mean %.3f ms\n", name,
        h->count, report_per_second(h->count, elapsed_ns), ms(histogram_percentile(h, 50)),
        ms(histogram_percentile(h, 99)), ms(histogram_percentile(h, 99.9)), ms(h->max),
        histogram_mean(h) / 1e6);
}

void report_count(const char *what, uint64_t count)
{
    if (count > 0) {
        printf("  %-34s %10" PRIu64 "\n", what, count);
    }
}

json_t *report_latencies_json(const struct histogram *h, uint64_t elapsed_ns)
{
    return json_pack("{s:I, s:f, s:f, s:f, s:f, s:f, s:f}", "ok", (json_int_t)h->count, "per_second",
        report_per_second(h->count, elapsed_ns), "p50_ms", ms(histogram_percentile(h, 50)), "p99_ms",
        ms(histogram_percentile(h, 99)), "p999_ms", ms(histogram_percentile(h, 99.9)), "max_ms", ms(h->max),
        "mean_ms", histogram_mean(h) / 1e6);
}

void report_print_json(json_t *root)
{
    json_dumpf(root, stdout, JSON_COMPACT | JSON_REAL_PRECISION(9));
    putchar('\n');
    json_decref(root);
}
