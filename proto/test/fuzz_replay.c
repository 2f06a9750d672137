/* The main() of a fuzz target in builds without libFuzzer: gives the target each file of a folder once. */
#include <glob.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "proto/base/check.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
__attribute__((weak)) int LLVMFuzzerInitialize(int *argc, char ***argv);

static void replay_file(const char *path)
{
    struct stat status;
    FILE *file = fopen(path, "rb");
    CHECK(file != NULL && fstat(fileno(file), &status) == 0);
    size_t size = (size_t)status.st_size;
    uint8_t *data = malloc(size); /* exactly, so that AddressSanitizer sees a read beyond the end */
    CHECK(data != NULL && fread(data, 1, size, file) == size);
    fclose(file);
    fprintf(stderr, "%s\n", path); /* the last line names the input that failed */
    LLVMFuzzerTestOneInput(data, size);
    free(data);
}

int main(int argc, char **argv)
{
    if (LLVMFuzzerInitialize != NULL) {
        LLVMFuzzerInitialize(&argc, &argv);
    }
    glob_t inputs;
    if (argc != 2 || chdir(argv[1]) != 0 || glob("*", 0, NULL, &inputs) != 0) {
        fprintf(stderr, "Usage: %s FOLDER      which has at least one input\n", argv[0]);
        return 2;
    }
    for (size_t i = 0; i < inputs.gl_pathc; i++) {
        replay_file(inputs.gl_pathv[i]);
    }
    globfree(&inputs);
    return 0;
}
