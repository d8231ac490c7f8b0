/* The compiled form of node/engine/prefetch.py. These functions write nothing, and a prefetch of a
   wrong address is harmless. The only read is that of a list's item, within its bounds. */

#define HINT static inline __attribute__((always_inline)) char

HINT quorumbook_can_prefetch(void) { return 1; }

HINT quorumbook_prefetch(const void *start, int64_t lines) {
    for (int64_t line = 0; line < lines; line++)
        __builtin_prefetch((const void *)((uintptr_t)start + 64 * line));
    __asm__ volatile(""); /* Or GCC deletes calls that have no other effect. */
    return 1;
}

HINT quorumbook_prefetch_word(VecI64 words, int64_t index) {
    return quorumbook_prefetch((const void *)((uintptr_t)words.items + 8 * (uintptr_t)index), 1);
}

HINT quorumbook_prefetch_slot(PyObject *list, int64_t index) {
    uintptr_t slots = (uintptr_t)((PyListObject *)list)->ob_item;
    return quorumbook_prefetch((const void *)(slots + sizeof(PyObject *) * (uintptr_t)index), 1);
}

HINT quorumbook_prefetch_item(PyObject *list, int64_t index, int64_t lines) {
    if ((uint64_t)index >= (uint64_t)PyList_GET_SIZE(list))
        return 1;
    return quorumbook_prefetch(PyList_GET_ITEM(list, index), lines);
}
