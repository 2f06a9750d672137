/* The main() of scenario programs that have none. It is alone in its library, so that the linker leaves it
 * out otherwise. That library is linked first, so that this main() wins over that of proto/test. */
#include "cluster-tests/harness/scenario.h"

int main(int argc, char **argv)
{
    return scenario_main(argc, argv);
}
