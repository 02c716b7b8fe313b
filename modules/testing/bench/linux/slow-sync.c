// Makes fsync and fdatasync slower in each process that loads it with LD_PRELOAD, as a network volume does. All of these
// processes map the file that BENCH_SYNC_FILE names, so SlowSyncs.java can change the delay while they run.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

static struct {
  _Atomic int64_t delay_nanos; // less than a second
  _Atomic int64_t delayed_syncs;
} *shared;

static int (*real_fsync)(int);
static int (*real_fdatasync)(int);

__attribute__((constructor)) static void load(void) {
  real_fsync = dlsym(RTLD_NEXT, "fsync");
  real_fdatasync = dlsym(RTLD_NEXT, "fdatasync");
  const char *path = getenv("BENCH_SYNC_FILE");
  int file = path ? open(path, O_RDWR) : -1;
  shared = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (shared == MAP_FAILED) {
    perror("slow-sync: can't map BENCH_SYNC_FILE");
    _exit(1);
  }
  close(file);
}

static void delay(void) {
  struct timespec left = {.tv_nsec = shared->delay_nanos};
  if (left.tv_nsec > 0) {
    shared->delayed_syncs++;
    while (nanosleep(&left, &left) != 0 && errno == EINTR) {
    }
  }
}

int fsync(int file) {
  delay();
  return real_fsync(file);
}

int fdatasync(int file) {
  delay();
  return real_fdatasync(file);
}
