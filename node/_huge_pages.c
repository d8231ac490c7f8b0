/* Takes the arenas of Python's object allocator from transparent huge pages. See huge_pages.py.

   An arena has 1 MiB and a huge page 2 MiB, so arenas are mapped in aligned pairs. Python frees
   them with munmap, like its own. It holds the interpreter's lock during every call. */

#include <Python.h>
#include <sys/mman.h>

#define ARENA ((size_t)1 << 20)
#define HUGE_PAGE (2 * ARENA)

static PyObjectArenaAllocator original;
static char *second_half;

static void *allocate(void *context, size_t size) {
    if (size != ARENA) /* Python also takes the stacks of its frames from here. */
        return original.alloc(context, size);
    if (second_half != NULL) {
        char *arena = second_half;
        second_half = NULL;
        return arena;
    }
    char *start = original.alloc(context, 2 * HUGE_PAGE);
    if (start == NULL)
        return NULL;
    /* Linux maps downwards. Keeping the upper part lets it merge neighbouring mappings. */
    size_t above = (uintptr_t)start % HUGE_PAGE;
    char *page = start + HUGE_PAGE - above;
    munmap(start, page - start);
    if (above != 0)
        munmap(page + HUGE_PAGE, above);
#ifdef MADV_HUGEPAGE
    madvise(page, HUGE_PAGE, MADV_HUGEPAGE); /* If it fails, the pages are ordinary ones. */
#endif
    second_half = page + ARENA;
    return page;
}

static PyObject *install(PyObject *module, PyObject *unused) {
    if (original.alloc == NULL) {
        PyObject_GetArenaAllocator(&original);
        PyObjectArenaAllocator ours = {original.ctx, allocate, original.free};
        PyObject_SetArenaAllocator(&ours);
    }
    Py_RETURN_NONE;
}

static PyMethodDef functions[] = {{"install", install, METH_NOARGS, NULL}, {NULL}};
static PyModuleDef definition = {PyModuleDef_HEAD_INIT, "_huge_pages", NULL, -1, functions};

PyMODINIT_FUNC PyInit__huge_pages(void) { return PyModule_Create(&definition); }
