#include "proto/traffic.h"

#include <stdio.h>
#include <string.h>

static void add_refusals(struct traffic *sum, const char *word, double refused)
{
    unsigned i = 0;
    while (i < sum->n_causes && strncmp(sum->causes[i].word, word, TRAFFIC_CAUSE_BYTES - 1) != 0) {
        i++;
    }
    if (i == sum->n_causes && i < TRAFFIC_CAUSES_MAX) {
        snprintf(sum->causes[sum->n_causes++].word, TRAFFIC_CAUSE_BYTES, "%s", word);
    }
    if (i < sum->n_causes) {
        sum->causes[i].refused += refused;
    }
}

static uint64_t refusals_of(const Wbrpc__StatusReply *status, const char *cause)
{
    for (size_t i = 0; i < status->n_refusals; i++) {
        if (strcmp(status->refusals[i]->cause, cause) == 0) {
            return status->refusals[i]->count;
        }
    }
    return 0;
}

void traffic_add_between(struct traffic *sum, const Wbrpc__StatusReply *before, const Wbrpc__StatusReply *now)
{
    if (before == NULL || now->uptime_ms <= before->uptime_ms) {
        return;
    }
    double seconds = (double)(now->uptime_ms - before->uptime_ms) / 1000;
    for (size_t i = 0; i < now->n_refusals; i++) {
        uint64_t count = now->refusals[i]->count, earlier = refusals_of(before, now->refusals[i]->cause);
        if (count > earlier) {
            sum->refused += (double)(count - earlier) / seconds;
            add_refusals(sum, now->refusals[i]->cause, (double)(count - earlier) / seconds);
        }
    }
    for (size_t i = 0; i < now->n_latency_buckets && i < TRAFFIC_BUCKETS; i++) {
        uint64_t earlier = i < before->n_latency_buckets ? before->latency_buckets[i] : 0;
        if (now->latency_buckets[i] > earlier) {
            sum->buckets[i] += (double)(now->latency_buckets[i] - earlier) / seconds;
        }
    }
}

void traffic_add(struct traffic *sum, const struct traffic *part)
{
    sum->refused += part->refused;
    for (unsigned i = 0; i < part->n_causes; i++) {
        add_refusals(sum, part->causes[i].word, part->causes[i].refused);
    }
    for (unsigned i = 0; i < TRAFFIC_BUCKETS; i++) {
        sum->buckets[i] += part->buckets[i];
    }
}

uint64_t traffic_latency_us(const struct traffic *t, double share)
{
    double all = 0, faster = 0;
    for (unsigned i = 0; i < TRAFFIC_BUCKETS; i++) {
        all += t->buckets[i];
    }
    for (unsigned i = 0; all > 0 && i < TRAFFIC_BUCKETS; i++) {
        faster += t->buckets[i];
        if (faster >= share * all) {
            return UINT64_C(1) << i;
        }
    }
    return 0;
}
