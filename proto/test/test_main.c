/* The main() of test programs that have none. It is alone in its file, so that the linker leaves it in the
 * archive otherwise. */
#include "proto/test/test.h"

int main(void)
{
    return test_run_all(NULL, NULL) != 0;
}
