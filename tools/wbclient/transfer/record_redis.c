/* Records as Redis commands, for `redis-cli --pipe`. They are only written. */
#include <inttypes.h>
#include <string.h>

#include "proto/fields.h"
#include "proto/key_database.h"
#include "proto/scores.h"
#include "tools/wbclient/transfer/record.h"

static void resp_write_word(FILE *out, struct bytes word)
{
    fprintf(out, "$%zu\r\n", word.len);
    if (word.len > 0) {
        fwrite(word.data, 1, word.len, out);
    }
    fputs("\r\n", out);
}

/* Write the first two words of a command. @more words follow. */
static void resp_write_start(FILE *out, const char *command, struct bytes first, size_t more)
{
    fprintf(out, "*%zu\r\n", 2 + more);
    resp_write_word(out, bytes_from_text(command));
    resp_write_word(out, first);
}

static void resp_write_members(FILE *out, struct bytes key, const struct record *record)
{
    static const char *const commands[] = {
        [VALUE_HASH] = "HSET", [VALUE_SET] = "SADD", [VALUE_ZSET] = "ZADD", [VALUE_LIST] = "RPUSH"};
    size_t step = record->type == VALUE_HASH || record->type == VALUE_ZSET ? 2 : 1;
    resp_write_start(out, commands[record->type], key, step * fields_count(record->value));
    char room[SCORE_TEXT_BYTES];
    struct field f;
    for (size_t at = 0; fields_next(record->value, &at, &f);) {
        if (record->type == VALUE_ZSET) {
            resp_write_word(out, score_print_17(score_load(f.value.data), room));
        }
        resp_write_word(out, f.name);
        if (record->type == VALUE_HASH) {
            resp_write_word(out, f.value);
        }
    }
}

void record_write_redis(FILE *out, const struct record *record, unsigned *selected)
{
    char number[24];
    if (record->error != NULL) { /* no server has this command, so redis-cli reports it, and fails */
        resp_write_start(out, "WBCLIENT-ERROR", bytes_from_text(record->error), 0);
        return;
    }
    if (1 + key_database(record->key) != *selected) {
        *selected = 1 + key_database(record->key);
        snprintf(number, sizeof number, "%u", key_database(record->key));
        resp_write_start(out, "SELECT", bytes_from_text(number), 0);
    }
    struct bytes key = key_without_database(record->key);
    if (record->type == VALUE_STRING) {
        resp_write_start(out, "SET", key, 1);
        resp_write_word(out, record->value);
    } else {
        if (record->part <= 1) {
            resp_write_start(out, "DEL", key, 0);
        }
        resp_write_members(out, key, record);
    }
    if (record->expires_at_ms != 0) {
        snprintf(number, sizeof number, "%" PRIu64, record->expires_at_ms);
        resp_write_start(out, "PEXPIREAT", key, 1);
        resp_write_word(out, bytes_from_text(number));
    }
}
