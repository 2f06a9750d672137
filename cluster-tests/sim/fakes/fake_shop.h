/* Three more tables of the application, and their mappings. A plain value.
 *
 *   folder:<id>  has a natural key
 *   doc:<id>     its `value` references a folder, ON DELETE CASCADE
 *   order:<id>   is numbered by a sequence, or has a natural key
 *
 * All have the same columns. Their ids are one range, in the order in which a batch writes the tables. */
#ifndef WB_SIM_FAKE_SHOP_H
#define WB_SIM_FAKE_SHOP_H

#include "cluster-tests/sim/fakes/fake_table.h"

enum { SHOP_FIRST_DOC = 48, SHOP_FIRST_ORDER = 96, SHOP_ROWS = 192 };

struct shop_row {
    uint32_t life;  /* a field: it differs each time that the key is made. 0: there is no row */
    uint32_t value; /* a field */
    /* Columns that are not mapped, and that only an insert sets: */
    uint32_t first_life;
    uint64_t inserted_us;
};

struct fake_shop {
    struct shop_row rows[SHOP_ROWS];
};

/* A flush_table_row that borrows nothing. */
struct shop_write {
    struct fake_text key;
    unsigned id;
    struct shop_row sent;
    uint64_t changed_columns;
    uint32_t place;
    uint32_t delete_round, write_round;
    bool awaits_parent;
};

static inline bool shop_is_doc(unsigned id)
{
    return id >= SHOP_FIRST_DOC && id < SHOP_FIRST_ORDER;
}

/* Do they have the same fields? */
static inline bool shop_rows_match(struct shop_row a, struct shop_row b)
{
    return a.life == b.life && a.value == b.value;
}

struct fake_text shop_key(unsigned id);
/* -1: @key is no row of these tables. */
int shop_id(struct bytes key);
struct shop_row shop_row_of_hash(struct bytes hash);
/* Replace the content of @out by the hash that a load returns. */
void shop_hash_of_row(unsigned id, struct shop_row row, struct buf *out);

/* The caller owns the reference. @hides_cascade is a planted defect. */
struct maps *fake_shop_maps(const struct fake_catalog *catalog, bool hides_cascade);

/* Aborts if @row breaks the contract of flush.h. */
struct shop_write shop_write_of(const struct flush_table_row *row);
/* Does @w lock the row @id: its own, its parent, or a child to which it cascades? */
bool fake_shop_locks(const struct fake_shop *shop, const struct shop_write *w, unsigned id);
/* Apply a batch of @n @writes. Returns NULL, or the SQLSTATE with which the write at *@refused was refused;
 * then @shop is undefined. */
const char *fake_shop_apply(
    struct fake_shop *shop, const struct shop_write *writes, size_t n, uint64_t now_us, size_t *refused);

#endif
