/* HyperLogLog sketches, stored in strings of the format that Redis has, so that both can count the same
 * value. Pure.
 *
 * A sketch has 16,384 registers. Its string begins with a header of 16 bytes: "HYLL", a byte for the form,
 * three unused bytes, and a cached count in little endian, whose highest bit says that it is outdated.
 *
 *   dense (0)   six bits for each register, from the lowest bit of a byte on
 *   sparse (1)  runs of equal registers:  00nnnnnn           n + 1 zeros
 *                                         01nnnnnn nnnnnnnn  n + 1 zeros
 *                                         1vvvvvnn           n + 1 times the value v + 1 */
#ifndef WB_NODE_REDIS_HYPERLOGLOG_H
#define WB_NODE_REDIS_HYPERLOGLOG_H

#include "proto/base/bytes.h"

enum {
    SKETCH_REGISTERS = 16384,
    SKETCH_HEADER_BYTES = 16,
    SKETCH_DENSE_BYTES = SKETCH_HEADER_BYTES + SKETCH_REGISTERS * 6 / 8, /* the longest string written */
};

/* Zero it for a sketch without elements. */
struct sketch {
    bool dense; /* a dense string was merged into it, so it is written as one */
    uint8_t registers[SKETCH_REGISTERS];
};

/* Has @text the header of a sketch, and the length that the header requires? All other functions need such a
 * @text. */
bool sketch_text_is_valid(struct bytes text);
/* Get the count that Redis has cached in @text. False: it is outdated. */
bool sketch_text_cached_count(struct bytes text, int64_t *count);
/* Is @text dense, and would stay as it is if the @n @elements were added? This decodes nothing. */
bool sketch_text_covers(struct bytes text, const struct bytes *elements, size_t n);

/* Add the elements of @text to @s. False: its runs do not add up to all registers, and @s is spoiled. */
bool sketch_merge(struct sketch *s, struct bytes text);
/* Returns whether @s has changed. */
bool sketch_add(struct sketch *s, struct bytes element);
/* Estimate the number of different elements. */
int64_t sketch_count(const struct sketch *s);
/* Write @s to @room, without a cached count. */
struct bytes sketch_encode(const struct sketch *s, uint8_t room[SKETCH_DENSE_BYTES]);

#endif
