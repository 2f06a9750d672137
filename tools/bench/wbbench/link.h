/* One TCP connection to a node, on libuv, optionally with TLS. A link splits its input into frames of the
 * client protocol, or hands the raw bytes to its owner. It collects output until link_flush.
 *
 * A link moves CLOSED -> CONNECTING -> OPEN -> CLOSING -> CLOSED, and can then be connected again. All
 * functions must be called on the loop's thread. */
#ifndef WB_TOOLS_WBBENCH_LINK_H
#define WB_TOOLS_WBBENCH_LINK_H

#include <netinet/in.h>

#include <uv.h>

#include "proto/base/buf.h"
#include "proto/base/list.h"
#include "proto/tls/tls_stream.h"
#include "rpc/client/client_access.h"

enum link_state { LINK_CLOSED, LINK_CONNECTING, LINK_OPEN, LINK_CLOSING };

struct link;
struct link_events {
    /* One whole frame's payload, borrowed until return. The callee may call link_close. */
    void (*frame)(struct link *l, struct bytes payload);
    /* If not NULL, this is called instead of `frame` with all unconsumed input, which is borrowed until
     * return. Returns how many bytes it has consumed; the rest is passed again when more arrives. The callee
     * may call link_close. */
    size_t (*input)(struct link *l, struct bytes input);
    /* The connection has closed, or could not be made. Fires once for each link_connect. If @was_open, bytes
     * may have reached the node. The callee may call link_connect again. */
    void (*closed)(struct link *l, bool was_open);
};

struct link {
    enum link_state state;
    bool was_open;
    const struct link_events *events;
    void *data;             /* for the owner's use */
    struct list dirty_node; /* in the list `dirty` from link_output until link_flush */
    bool login_pending;     /* set by the owner while its login is unanswered; link_connect clears it */
    const char *tls_error;  /* why TLS has failed, until the next link_connect; or NULL */
    bool tls_refused;       /* the TLS error is permanent, such as an untrusted certificate */
    /* private */
    struct tls_stream *tls;
    struct buf unencrypted; /* output that TLS has yet to encrypt into `out` */
    struct list *dirty;
    struct buf in;      /* input that has not been consumed */
    struct buf out;     /* output that has not been given to the socket */
    struct buf writing; /* output that belongs to the running uv_write */
    uv_tcp_t tcp;
    uv_connect_t connect;
    uv_write_t write;
    bool write_busy;
    struct bytes scratch;
};

/* Prepare a closed link. @dirty is the caller's list of links whose output waits for link_flush. @scratch is
 * memory for reading (64 KB or more), shared by all links of a loop. All pointers are borrowed. */
void link_init(
    struct link *l, const struct link_events *events, void *data, struct list *dirty, struct bytes scratch);
/* Free the buffers of a closed link. */
void link_deinit(struct link *l);
/* Begin to connect; the link must be closed. A failure is reported through events->closed. */
void link_connect(struct link *l, uv_loop_t *loop, const struct sockaddr_storage *address);
/* Call this right after link_connect. If @access has TLS, start the handshake; the server's certificate is
 * checked against the host in @address ("HOST:PORT"), unless @access names a server. */
void link_use_tls(struct link *l, const struct client_access *access, const char *address);
/* Returns the buffer to which the caller appends its output, and puts the link on the list `dirty`. */
struct buf *link_output(struct link *l);
/* Send the collected output. If the link is not open yet, the output is sent when it opens. */
void link_flush(struct link *l);
/* Begin to close. events->closed fires later, never inside this call. Does nothing if the link is already
 * closing or closed. */
void link_close(struct link *l);

/* Read the login and the TLS settings from the environment, where option_table.c has put the options. Returns
 * false after printing an error. */
bool link_read_access(struct client_access *out);
/* Resolve "HOST:PORT". Blocks. Returns false, with the cause in @errmsg, on failure. */
bool link_resolve(const char *address, struct sockaddr_storage *out, char *errmsg, size_t errmsg_len);

#endif
