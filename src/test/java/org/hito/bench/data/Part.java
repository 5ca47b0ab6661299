package org.hito.bench.data;

import java.util.HexFormat;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * A piece of a text that is copied to make large benchmark data: either fixed, or an id, name, number or hash that
 * differs in each copy. Copies are numbered from 1.
 */
interface Part {

    void write(int copy, StringBuilder to);

    record Fixed(String text) implements Part {
        @Override
        public void write(int copy, StringBuilder to) {
            to.append(text);
        }
    }

    /**
     * A copied id. The first half is unchanged and is enough to distinguish the ids of one database. The second half is
     * mixed with the copy's number.
     */
    record Id(String first, long second) implements Part {

        private static final long MIX = 0x9E3779B97F4A7C15L;
        private static final long VARIANT = 0xC000000000000000L;

        static Id of(String id) {
            return new Id(id.substring(0, 19), UUID.fromString(id).getLeastSignificantBits());
        }

        @Override
        public void write(int copy, StringBuilder to) {
            String hex = HexFormat.of().toHexDigits(second ^ (copy * MIX & ~VARIANT));
            to.append(first).append(hex, 0, 4).append('-').append(hex, 4, 16);
        }
    }

    record Name(String name) implements Part {
        @Override
        public void write(int copy, StringBuilder to) {
            to.append(name).append(' ').append(copy + 1);
        }
    }

    /** @param span how many numbers each copy uses */
    record Number(String before, long number, int digits, long span) implements Part {
        @Override
        public void write(int copy, StringBuilder to) {
            String next = Long.toString(number + copy * span);
            to.append(before)
                    .append("0".repeat(Math.max(0, digits - next.length())))
                    .append(next);
        }
    }

    /** A suffix that makes binary data unique in each copy. */
    record Tail(String before) implements Part {
        @Override
        public void write(int copy, StringBuilder to) {
            to.append(before).append(HexFormat.of().toHexDigits(copy));
        }
    }

    /** The SHA-256 of another text, which also differs in each copy. */
    final class Digest implements Part {

        private final Words words;
        private final String source;
        private Text text;
        private int last;
        private String digest = "";

        Digest(Words words, String source) {
            this.words = words;
            this.source = source;
        }

        @Override
        public void write(int copy, StringBuilder to) {
            if (text == null) {
                // resolved lazily, because the text may contain digests that are found after this one
                text = words.in(source);
            }
            if (last != copy) {
                digest = DigestUtils.sha256Hex(text.of(copy));
                last = copy;
            }
            to.append(digest);
        }
    }
}
