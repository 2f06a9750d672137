<?php
// What the PHP applications share.

// Sessions report a failed write only by a warning, so warnings fail a request.
set_error_handler(function ($level, $message) {
    if (error_reporting() & $level) {
        throw new ErrorException($message);
    }
}, E_WARNING | E_NOTICE | E_USER_WARNING);

// With display_errors, PHP would answer an uncaught exception with status 200.
set_exception_handler(function ($error) {
    http_response_code(500);
    echo $error;
});

function expect($wanted, $got): void
{
    if ($got !== $wanted) {
        throw new Exception('wanted ' . var_export($wanted, true) . ', got ' . var_export($got, true));
    }
}

// Fifty keys and their values.
function many(): array
{
    return array_combine(array_map(fn ($n) => "many.$n", range(1, 50)), array_chunk(range(1, 50), 1));
}
