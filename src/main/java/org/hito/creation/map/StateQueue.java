package org.hito.creation.map;

import java.util.Arrays;

/** A binary heap of search states by estimated cost. It boxes nothing, because a large map adds millions of states. */
final class StateQueue {

    /** Each entry has the estimate in its high bits and the state in its low bits. */
    private long[] entries = new long[256];

    private int size;

    void clear() {
        size = 0;
    }

    boolean isEmpty() {
        return size == 0;
    }

    void add(int state, int estimate) {
        if (size == entries.length) {
            entries = Arrays.copyOf(entries, 2 * size);
        }
        long entry = (long) estimate << Integer.SIZE | state;
        int at = size++;
        while (at > 0 && entries[(at - 1) / 2] > entry) {
            entries[at] = entries[(at - 1) / 2];
            at = (at - 1) / 2;
        }
        entries[at] = entry;
    }

    /** Removes the state with the lowest estimate. */
    int remove() {
        int first = (int) entries[0];
        long last = entries[--size];
        int at = 0;
        for (int child = 1; child < size; child = 2 * at + 1) {
            int lower = child + 1 < size && entries[child + 1] < entries[child] ? child + 1 : child;
            if (last <= entries[lower]) {
                break;
            }
            entries[at] = entries[lower];
            at = lower;
        }
        entries[at] = last;
        return first;
    }
}
