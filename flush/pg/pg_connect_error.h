/* Find the SQLSTATE of an error that occurs while connecting. libpq has no call for this, but with
 * PQERRORS_VERBOSE the code is in the text of the message. Pure. */
#ifndef WB_FLUSH_PG_CONNECT_ERROR_H
#define WB_FLUSH_PG_CONNECT_ERROR_H

#include "flush/flush.h"

/* Set @error from @text, the PQerrorMessage() of a connection that failed while verbose. If the text
 * describes attempts to reach several addresses, the last one decides the class. SQLSTATEs and source
 * locations are removed from the message. @password_missing is PQconnectionNeedsPassword(). The class is
 * never ROW. */
void pg_connect_error(const char *text, bool password_missing, struct flush_error *error);

#endif
