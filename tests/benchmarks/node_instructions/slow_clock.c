/* Preloaded into all processes of the count. All clocks run a million times slower, from the moment that
   the file in SLOW_CLOCK names on. So no timer fires, however slow valgrind or the machine is. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <time.h>

static volatile long long *since; /* By the real-time clock and the monotonic one; 0 for not yet. */
static int (*real)(clockid_t, struct timespec *);

int clock_gettime(clockid_t clock, struct timespec *time) {
    if (real == NULL) {
        since = mmap(NULL, 16, PROT_READ, MAP_SHARED, open(getenv("SLOW_CLOCK"), O_RDONLY), 0);
        real = dlsym(RTLD_NEXT, "clock_gettime");
    }
    int error = real(clock == CLOCK_MONOTONIC_COARSE ? CLOCK_MONOTONIC : clock, time);
    int place = clock == CLOCK_REALTIME ? 0 : clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_COARSE ? 1 : -1;
    long long ns = time->tv_sec * 1000000000LL + time->tv_nsec;
    if (error == 0 && place >= 0 && since[place] != 0 && ns > since[place]) {
        ns = since[place] + (ns - since[place]) / 1000000;
        time->tv_sec = ns / 1000000000, time->tv_nsec = ns % 1000000000;
    }
    return error;
}

/* An event loop waits by the real clock. It would wake again and again for a timer that is nearly due. */
int epoll_pwait(int poll, struct epoll_event *events, int most, int milliseconds, const sigset_t *signals) {
    static int (*wait)(int, struct epoll_event *, int, int, const sigset_t *);
    if (wait == NULL)
        wait = dlsym(RTLD_NEXT, "epoll_pwait");
    int is_slow = since != NULL && since[1] != 0;
    return wait(poll, events, most, is_slow && milliseconds > 0 ? -1 : milliseconds, signals);
}
