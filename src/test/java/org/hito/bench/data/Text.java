package org.hito.bench.data;

import java.util.ArrayList;
import java.util.List;

/**
 * A template for a value that is copied to make large benchmark data: fixed text, and parts such as ids that differ in
 * each copy.
 */
record Text(List<Part> parts) {

    /** Joins several parts into one text. */
    static Text of(List<Part> parts) {
        List<Part> all = new ArrayList<>();
        StringBuilder fixed = new StringBuilder();
        for (Part part : parts) {
            if (part instanceof Part.Fixed) {
                part.write(0, fixed);
            } else {
                all.add(new Part.Fixed(fixed.toString()));
                all.add(part);
                fixed.setLength(0);
            }
        }
        all.add(new Part.Fixed(fixed.toString()));
        return new Text(all);
    }

    /** Whether any copy differs from the original. */
    boolean changes() {
        return !parts.stream().allMatch(Part.Fixed.class::isInstance);
    }

    /**
     * Whether the text refers to a different record in each copy. A name alone is not enough, because a shared record may
     * have it too.
     */
    boolean tellsOfAnother() {
        return !parts.stream().allMatch(it -> it instanceof Part.Fixed || it instanceof Part.Name);
    }

    String of(int copy) {
        StringBuilder text = new StringBuilder();
        write(copy, text);
        return text.toString();
    }

    void write(int copy, StringBuilder to) {
        for (Part part : parts) {
            part.write(copy, to);
        }
    }
}
