/* Writes the rows of metric_rows.c. A row names a field of a protobuf message, and the message's descriptor
 * gives the field's place and type. */
#include "node/http_port/metrics.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "proto/base/check.h"

#define LATENCY     "wbcache_request_duration_seconds"
#define KEY_LATENCY "wbcache_key_request_duration_seconds"
#define REFUSALS    "wbcache_refusals_total"
enum { FIRST_BUCKET = 5, LAST_BUCKET = 24 }; /* the exported buckets: 32 microseconds to 17 seconds */

static bool name_ends_with(const char *name, const char *end)
{
    return strlen(name) >= strlen(end) && strcmp(name + strlen(name) - strlen(end), end) == 0;
}

static void metric_write_number(const struct metric_row *row, const char *label, uint64_t n, struct buf *out)
{
    bool ms = name_ends_with(row->field, "_ms"), labeled = label[0] != '\0';
    buf_printf(out, "wbcache_%s%s%s%s %" PRIu64, row->name, labeled ? "{" : "", label, labeled ? "}" : "",
        ms ? n / 1000 : n);
    if (ms) {
        buf_printf(out, ".%03u", (unsigned)(n % 1000));
    }
    buf_append_u8(out, '\n');
}

static void metric_write_text(
    const struct metric_row *row, const char *label, const char *text, struct buf *out)
{
    if (text == NULL || text[0] == '\0') {
        return;
    }
    buf_printf(out, "wbcache_%s{%s%s%s=\"", row->name, label, label[0] != '\0' ? "," : "", row->field);
    /* The texts are our own words and ids, except for a SQLSTATE, so replacing odd characters is enough. */
    for (const char *c = text; *c != '\0'; c++) {
        buf_append_u8(out, *c < ' ' || *c > '~' || *c == '"' || *c == '\\' ? '?' : (uint8_t)*c);
    }
    buf_printf(out, "\"} 1\n");
}

static void metric_write_field(
    const struct metric_row *row, const char *label, const void *message, struct buf *out)
{
    if (message == NULL) {
        return;
    }
    const ProtobufCFieldDescriptor *field = protobuf_c_message_descriptor_get_field_by_name(
        ((const ProtobufCMessage *)message)->descriptor, row->field);
    CHECK(field != NULL);
    const void *at = (const char *)message + field->offset;
    if (field->type == PROTOBUF_C_TYPE_STRING) {
        metric_write_text(row, label, *(char *const *)at, out);
    } else if (field->type == PROTOBUF_C_TYPE_FIXED64) {
        char id[17];
        snprintf(id, sizeof id, "%016" PRIx64, *(const uint64_t *)at);
        metric_write_text(row, label, id, out);
    } else if (field->type == PROTOBUF_C_TYPE_UINT64) {
        metric_write_number(row, label, *(const uint64_t *)at, out);
    } else {
        CHECK(field->type == PROTOBUF_C_TYPE_UINT32 || field->type == PROTOBUF_C_TYPE_BOOL);
        metric_write_number(row, label, *(const uint32_t *)at, out);
    }
}

static void metric_write_groups(
    const struct metric_row *row, const Wbrpc__StatusReply *status, struct buf *out)
{
    for (size_t i = 0; i < status->n_groups; i++) {
        const Wbrpc__GroupStatus *group = status->groups[i];
        /* Skip the flush error of a former leader: it keeps its last error, which would raise an alert for
         * ever. */
        if (strstr(row->field, "flush_error") != NULL && strcmp(group->flush_state, "off") == 0) {
            continue;
        }
        char label[32];
        snprintf(label, sizeof label, "group=\"%" PRIu32 "\"", group->group);
        metric_write_field(
            row, label, row->source == METRIC_GROUP ? (const void *)group : group->flush_settings, out);
    }
}

static void append_label(struct buf *out, const char *name, const char *text)
{
    buf_printf(out, "%s%s=\"", out->len > 0 ? "," : "", name);
    for (const char *c = text; *c != '\0'; c++) {
        if (*c == '"' || *c == '\\' || *c == '\n') {
            buf_append_u8(out, '\\');
        }
        buf_append_u8(out, *c == '\n' ? 'n' : (uint8_t)*c);
    }
    buf_printf(out, "\"");
}

static void metric_write_tables(
    const struct metric_row *row, const Wbrpc__StatusReply *status, struct buf *out)
{
    for (size_t i = 0; i < status->n_tables; i++) {
        const Wbrpc__TableStatus *table = status->tables[i];
        struct buf labels = {0};
        append_label(&labels, "table", table->table);
        append_label(&labels, "pattern", table->pattern != NULL ? table->pattern : "");
        metric_write_field(row, (const char *)labels.data,
            row->source == METRIC_TABLE ? (const void *)table : table->total, out);
        buf_deinit(&labels);
    }
}

static void write_histogram(
    const char *name, const char *labels, const struct latency_histogram *histogram, struct buf *out)
{
    uint64_t count = 0;
    for (unsigned i = 0; i <= LAST_BUCKET; i++) {
        count += histogram->buckets[i];
        if (i >= FIRST_BUCKET) {
            buf_printf(out, "%s_bucket{%s,le=\"%.6f\"} %" PRIu64 "\n", name, labels, (1u << i) / 1e6, count);
        }
    }
    buf_printf(out, "%s_bucket{%s,le=\"+Inf\"} %" PRIu64 "\n", name, labels, histogram->count);
    buf_printf(out, "%s_sum{%s} %.6f\n", name, labels, (double)histogram->sum_us / 1e6);
    buf_printf(out, "%s_count{%s} %" PRIu64 "\n", name, labels, histogram->count);
}

/* Counters at 0 are written, too: Prometheus misses the first increase of a series that begins above 0. */
static void write_refusals(const char *port, const struct outcomes *outcomes, struct buf *out)
{
    for (unsigned i = 0; i < REFUSAL_CAUSES; i++) {
        buf_printf(out, REFUSALS "{port=\"%s\",cause=\"%s\"} %" PRIu64 "\n", port,
            status_name(refusal_causes[i]), outcomes->refusals[i]);
    }
}

static void write_outcomes(const struct metric_extras *extras, struct buf *out)
{
    buf_printf(out, "# HELP " REFUSALS " Refused requests, by the status of the client protocol.\n"
                    "# TYPE " REFUSALS " counter\n");
    write_refusals("client", &extras->client, out);
    write_refusals("redis", &extras->redis, out);
    buf_printf(out, "# HELP " KEY_LATENCY " The duration of all requests that read or write keys.\n"
                    "# TYPE " KEY_LATENCY " histogram\n");
    write_histogram(KEY_LATENCY, "port=\"client\"", &extras->client.keyed, out);
    write_histogram(KEY_LATENCY, "port=\"redis\"", &extras->redis.keyed, out);
}

void metrics_write(const Wbrpc__StatusReply *status, const struct metric_extras *extras, struct buf *out)
{
    for (const struct metric_row *row = metric_rows; row < metric_rows + metric_row_count; row++) {
        if (row->name == NULL) {
            continue;
        }
        buf_printf(out, "# HELP wbcache_%s %s\n# TYPE wbcache_%s %s\n", row->name, row->help, row->name,
            name_ends_with(row->name, "_total") ? "counter" : "gauge");
        switch (row->source) {
        case METRIC_NODE:
            metric_write_field(row, "", status, out);
            break;
        case METRIC_UPGRADE:
            metric_write_field(row, "", status->upgrade, out);
            break;
        case METRIC_TABLE:
        case METRIC_TABLE_WORK:
            metric_write_tables(row, status, out);
            break;
        case METRIC_EXTRA:
            metric_write_number(row, "", *(const uint64_t *)((const char *)extras + row->extra_at), out);
            break;
        default:
            metric_write_groups(row, status, out);
        }
    }
    write_outcomes(extras, out);
    buf_printf(out, "# HELP " LATENCY " From the arrival of a request until its answer is ready.\n"
                    "# TYPE " LATENCY " histogram\n");
}

void metrics_write_latency(void *data, const char *command, const struct latency_histogram *histogram)
{
    const struct metrics_port *port = data;
    char labels[128];
    snprintf(labels, sizeof labels, "port=\"%s\",command=\"%s\"", port->name, command);
    write_histogram(LATENCY, labels, histogram, port->out);
}
