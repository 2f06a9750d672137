/* struct: pack, unpack and size, with the formats that Redis documents:
 *
 *     > <      big, little endian                  ![n]     align to at most n bytes
 *     x        a zero byte                         b B, h H, l L, T, i[n] I[n]    integers, signed or not
 *     f d      float, double                       s        a string with a NUL behind it
 *     c[n]     n bytes; c0: all of the string, or as many as the value before says */
#include <ctype.h>
#include <string.h>

#include "node/redis_port/scripts/engine.h"

enum { INTEGER_BYTES_MAX = 32 };

struct struct_format {
    lua_State *L;
    const char *rest;
    bool big_endian;
    size_t alignment;
};

struct struct_field {
    char letter;
    size_t padding, size; /* size: 0 for s and c0 */
};

static struct struct_format begin_struct_format(lua_State *L)
{
    return (struct struct_format){.L = L,
        .rest = luaL_checkstring(L, 1),
        .big_endian = __BYTE_ORDER__ == __ORDER_BIG_ENDIAN__,
        .alignment = 1};
}

static size_t read_format_count(struct struct_format *f, size_t otherwise)
{
    size_t count = isdigit((uint8_t)*f->rest) ? 0 : otherwise;
    for (; isdigit((uint8_t)*f->rest); f->rest++) {
        count = count * 10 + (size_t)(*f->rest - '0');
        if (count > INT32_MAX) {
            luaL_error(f->L, "integral size overflow");
        }
    }
    return count;
}

/* Read the options before the next field: spaces, byte order and alignment. */
static void read_format_settings(struct struct_format *f)
{
    while (*f->rest != '\0' && strchr(" <>!", *f->rest) != NULL) {
        char letter = *f->rest++;
        engine_work(engine_of(f->L), 1);
        if (letter == '!') {
            f->alignment = read_format_count(f, _Alignof(double));
            if (f->alignment == 0 || (f->alignment & (f->alignment - 1)) != 0) {
                luaL_error(f->L, "alignment %d is not a power of 2", (int)f->alignment);
            }
        } else if (letter != ' ') {
            f->big_endian = letter == '>';
        }
    }
}

/* Read the next field of the format. Its padding is computed for data that has reached @offset. Returns false
 * at the end of the format. */
static bool read_format_field(struct struct_format *f, size_t offset, struct struct_field *out)
{
    static const char letters[] = "bBxhHfiIlLTdcs";
    static const uint8_t sizes[] = {1, 1, 1, 2, 2, 4, 4, 4, 8, 8, 8, 8, 1, 0};
    read_format_settings(f);
    char letter = *f->rest;
    if (letter == '\0') {
        return false;
    }
    const char *known = strchr(letters, *f->rest++);
    if (known == NULL) {
        luaL_argerror(f->L, 1, lua_pushfstring(f->L, "invalid format option '%c'", letter));
        return false;
    }
    size_t size = sizes[known - letters];
    if (letter == 'c' || letter == 'i' || letter == 'I') {
        size = read_format_count(f, size);
    }
    if (letter != 'c' && size > INTEGER_BYTES_MAX) {
        luaL_error(f->L, "integral size %d is larger than limit of %d", (int)size, INTEGER_BYTES_MAX);
    }
    size_t unit = 1; /* the field begins at a multiple of this */
    if (letter != 'c' && size > 0) {
        unit = size < f->alignment ? size : f->alignment;
    }
    *out = (struct struct_field){
        .letter = letter, .size = size, .padding = (unit - (offset & (unit - 1))) & (unit - 1)};
    engine_work(engine_of(f->L), 4);
    return true;
}

/* Return where the @i'th least significant byte is stored in a field of @size bytes. */
static size_t struct_byte_index(const struct struct_format *f, size_t size, size_t i)
{
    return f->big_endian ? size - 1 - i : i;
}

/* ---- pack ---- */

static uint64_t number_to_bits(char letter, double number)
{
    if (letter == 'f') {
        float single = (float)number;
        uint32_t bits;
        memcpy(&bits, &single, sizeof bits);
        return bits;
    }
    uint64_t bits;
    memcpy(&bits, &number, sizeof bits);
    if (letter == 'd') {
        return bits;
    }
    if (number >= 0 && number < 0x1p64) {
        return (uint64_t)number;
    }
    if (number < 0 && number >= -0x1p63) {
        return (uint64_t)(int64_t)number;
    }
    return 0;
}

static void pack_number_field(const struct struct_format *f, const struct struct_field *field, int argument)
{
    uint8_t packed[INTEGER_BYTES_MAX];
    uint64_t bits = number_to_bits(field->letter, luaL_checknumber(f->L, argument));
    for (size_t i = 0; i < field->size; i++, bits >>= 8) {
        packed[struct_byte_index(f, field->size, i)] = (uint8_t)bits;
    }
    engine_append(engine_of(f->L), packed, field->size);
}

static int struct_pack(lua_State *L)
{
    static const uint8_t zeros[INTEGER_BYTES_MAX];
    struct script_engine *e = engine_of(L);
    struct struct_format f = begin_struct_format(L);
    struct struct_field field;
    lua_pushnil(L); /* so that errors call a missing argument nil, as in Redis */
    buf_clear(&e->text);
    int argument = 2;
    while (read_format_field(&f, e->text.len, &field)) {
        if (field.letter == 'x') {
            engine_append(e, zeros, field.padding + 1);
            continue;
        }
        engine_append(e, zeros, field.padding);
        if (field.letter == 'c' || field.letter == 's') {
            struct bytes s = lua_check_bytes(L, argument);
            luaL_argcheck(L, s.len >= field.size, argument + 1, "string too short");
            size_t whole = field.letter == 's' ? s.len + 1 : s.len; /* a Lua string ends with a NUL */
            engine_append(e, s.data, field.size > 0 ? field.size : whole);
        } else {
            pack_number_field(&f, &field, argument);
        }
        argument++;
    }
    engine_push_text(L);
    return 1;
}

/* ---- unpack, size ---- */

static double unpack_number_field(
    const struct struct_format *f, const struct struct_field *field, const uint8_t *packed)
{
    size_t size = field->size < sizeof(uint64_t) ? field->size : sizeof(uint64_t);
    uint64_t bits = 0;
    for (size_t i = 0; i < size; i++) {
        bits |= (uint64_t)packed[struct_byte_index(f, field->size, i)] << (8 * i);
    }
    if (field->letter == 'f') {
        float single;
        memcpy(&single, &(uint32_t){(uint32_t)bits}, sizeof single);
        return single;
    }
    if (field->letter == 'd') {
        double number;
        memcpy(&number, &bits, sizeof number);
        return number;
    }
    uint64_t sign = size > 0 ? UINT64_C(1) << (8 * size - 1) : 0;
    return islower((uint8_t)field->letter) ? (double)(int64_t)((bits ^ sign) - sign) : (double)bits;
}

/* Push the string field that begins at @rest, and return how many bytes it takes. @has_previous says whether
 * an earlier field has pushed a value, which "c0" takes as its length. */
static size_t unpack_string_field(
    lua_State *L, const struct struct_field *field, struct bytes rest, bool has_previous)
{
    size_t len = field->size;
    if (field->letter == 's') {
        len = strnlen((const char *)rest.data, rest.len);
        if (len == rest.len) {
            luaL_error(L, "unfinished string in data");
        }
    } else if (len == 0) {
        if (!has_previous || !lua_isnumber(L, -1)) {
            luaL_error(L, "format 'c0' needs a previous size");
        }
        double previous = lua_tonumber(L, -1);
        luaL_argcheck(L, previous > -1 && previous < (double)rest.len + 1, 2, "data string too short");
        len = (size_t)previous;
        lua_pop(L, 1);
    }
    lua_push_bytes(L, bytes_of(rest.data, len));
    return field->letter == 's' ? len + 1 : len;
}

static int struct_unpack(lua_State *L)
{
    struct struct_format f = begin_struct_format(L);
    struct struct_field field;
    struct bytes data = lua_check_bytes(L, 2);
    lua_Integer position = luaL_optinteger(L, 3, 1);
    luaL_argcheck(L, position > 0, 3, "offset must be 1 or greater");
    size_t at = (size_t)position - 1;
    lua_settop(L, 2);
    while (read_format_field(&f, at, &field)) {
        at += field.padding;
        luaL_argcheck(L, at + field.size <= data.len, 2, "data string too short");
        luaL_checkstack(L, 2, "too many results");
        if (field.letter == 'c' || field.letter == 's') {
            field.size =
                unpack_string_field(L, &field, bytes_of(data.data + at, data.len - at), lua_gettop(L) > 2);
        } else if (field.letter != 'x') {
            lua_pushnumber(L, unpack_number_field(&f, &field, data.data + at));
        }
        at += field.size;
    }
    lua_pushnumber(L, (double)at + 1);
    return lua_gettop(L) - 2;
}

static int struct_size(lua_State *L)
{
    struct struct_format f = begin_struct_format(L);
    struct struct_field field;
    size_t size = 0;
    while (read_format_field(&f, size, &field)) {
        luaL_argcheck(L, field.letter != 's', 1, "option 's' has no fixed size");
        luaL_argcheck(L, field.letter != 'c' || field.size > 0, 1, "option 'c0' has no fixed size");
        size += field.padding + field.size;
    }
    lua_pushnumber(L, (double)size);
    return 1;
}

void script_open_struct(lua_State *L)
{
    static const luaL_Reg functions[] = {
        {"pack", struct_pack}, {"unpack", struct_unpack}, {"size", struct_size}, {NULL, NULL}};
    luaL_register(L, NULL, functions);
}
