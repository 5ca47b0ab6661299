package org.hito.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.platform.problem.ProblemException;
import org.junit.jupiter.api.Assertions;

/** Damages valid input at random. A seed always gives the same damage, so that a failure can be repeated. */
public final class Mutator {

    /** {@code -Dmutations=5000} tries more mutations of each input. */
    private static final int ROUNDS = Integer.getInteger("mutations", Depth.of(40, 400));

    private static final Duration PATIENCE = Duration.ofMinutes(2).plusMillis(200L * ROUNDS);
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final List<String> NUMBERS =
            List.of("0", "-1", "00", "13", "9999", "65536", "1048577", "2147483647", "99999999999999999999", "1E999");
    private static final List<String> PIECES = List.of(
            "\"", "'", ";", ",", ".", "\t", "\n", "\r", "<", ">", "&", "(", ")", "[", "{", "-", "/", ":", "%", "$", "@",
            "=", "\\", " ", "\0", "\u00a0", "\ufeff", "\ud83d", "٣", "İ", "ñ", "Ã", "e9", "IV");

    /** Reads one damaged input. */
    public interface Parser<T> {
        void read(T input) throws Exception;
    }

    private final Random random;

    private Mutator(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
    }

    /** Fails if a mutation makes the parser hang, or throw anything but a {@link ProblemException}. */
    public static <T> void check(Function<Mutator, T> mutation, Parser<T> parser) {
        AtomicInteger seed = new AtomicInteger();
        Assertions.assertTimeoutPreemptively(
                PATIENCE,
                () -> {
                    while (seed.incrementAndGet() <= ROUNDS) {
                        read(mutation.apply(new Mutator(seed.get())), parser, seed.get());
                    }
                },
                () -> "The parser hangs with seed " + seed);
    }

    private static <T> void read(T input, Parser<T> parser, int seed) {
        try {
            parser.read(input);
        } catch (ProblemException explained) {
            assertThat(explained.status().is4xxClientError())
                    .as("seed %d", seed)
                    .isTrue();
        } catch (Exception | StackOverflowError crash) {
            throw new AssertionError(
                    "Seed %d gives %s at %s%s"
                            .formatted(
                                    seed, crash, crash.getStackTrace()[0], input instanceof String ? ": " + input : ""),
                    crash);
        }
    }

    public String text(String valid) {
        StringBuilder text = new StringBuilder(valid);
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
            int from = random.nextInt(text.length() + 1);
            int to = Math.min(text.length(), from + 1 + random.nextInt(random.nextBoolean() ? 2 : 40));
            Matcher number = NUMBER.matcher(text);
            switch (random.nextInt(6)) {
                case 0 -> text.delete(from, to);
                case 1 -> text.insert(from, pick(PIECES));
                case 2 -> text.insert(random.nextInt(text.length() + 1), text.substring(from, to));
                case 3 -> text.insert(from, text.substring(from, to).repeat(random.nextInt(16) == 0 ? 3_000 : 3));
                default -> {
                    if (number.find(from)) {
                        text.replace(number.start(), number.end(), pick(NUMBERS));
                    } else {
                        text.setLength(from);
                    }
                }
            }
        }
        return text.toString();
    }

    public byte[] bytes(byte[] valid) {
        byte[] damaged = Arrays.copyOf(valid, random.nextInt(8) == 0 ? 1 + random.nextInt(valid.length) : valid.length);
        for (int changes = 1 + random.nextInt(6); changes > 0; changes--) {
            damaged[random.nextInt(damaged.length)] =
                    pick(List.of(0, 0x7f, 0xff, random.nextInt())).byteValue();
        }
        return damaged;
    }

    /** Damages a file as bytes, or else its text or a part of its archive, which gets past checksums. */
    public byte[] file(byte[] valid) {
        if (random.nextInt(5) == 0 || valid[0] == (byte) 0xd0) {
            return bytes(valid);
        }
        return valid[0] == 'P' && valid[1] == 'K' ? archive(valid) : asText(valid);
    }

    private byte[] asText(byte[] valid) {
        return text(new String(valid, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
    }

    private byte[] archive(byte[] valid) {
        Map<String, byte[]> parts = Archives.parts(valid);
        List<String> read = parts.keySet().stream()
                .filter(it -> it.matches(".*(sheet\\d+|workbook|content|styles|Strings|manifest)\\.xml|.*\\.rels"))
                .toList();
        List<String> tables = read.stream()
                .filter(it -> it.matches(".*(sheet\\d+|content)\\.xml"))
                .toList();
        parts.compute(
                pick(random.nextBoolean() ? read : tables),
                (name, part) -> part == null || random.nextInt(20) == 0 ? null : asText(part));
        return Archives.of(parts);
    }

    private <T> T pick(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }
}
