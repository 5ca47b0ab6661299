package org.hito.results.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.hito.platform.colombia.TaxId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests counting the firms in a mercantile register extract. The count of randomly generated, untidy rows must equal an
 * independent count of the clean values behind them.
 */
class FirmCounterTest {

    private record Registration(long nit, boolean active, int code, boolean local) {}

    private static final List<Integer> CODES = List.of(111, 1110, 3511, 3514, 3520, 4351);

    @Test
    void theBaseEqualsAnIndependentCount() {
        Set<Long> participants =
                LongStream.range(900_000_000, 900_000_100).boxed().collect(Collectors.toSet());
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            List<Registration> register = Stream.generate(() -> new Registration(
                            900_000_000L + random.nextInt(300),
                            random.nextBoolean(),
                            any(random, CODES),
                            random.nextBoolean()))
                    .limit(600)
                    .toList();
            StringBuilder csv = new StringBuilder("nit;estado;ciiu;camara\n");
            register.forEach(it -> csv.append(written(it, random)));

            FirmCounter.Count count = TestExtracts.read(
                    csv.toString(),
                    Map.of(),
                    it -> it.count(
                            new ClusterScope(new UUID(0, 0), "0111, 351", "Medellín"),
                            participants,
                            TestExtracts.DAY,
                            4));

            assertThat(count.nits())
                    .isNotEmpty()
                    .containsExactly(
                            nits(register, it -> it.active && it.local && (it.code == 111 || it.code / 10 == 351)));
            assertThat(count.cancelled())
                    .isNotEmpty()
                    .containsExactly(nits(
                            register,
                            it -> participants.contains(it.nit)
                                    && register.stream().noneMatch(other -> other.nit == it.nit && other.active)));
        }
    }

    @ParameterizedTest
    @CsvSource({"7112, 0 2", "7110, 0 1 2", "711, 0 1 2", "7120, 3", "5210, 5"})
    void aDividedClassAndItsPartsSelectEachOtherAndACodeOfRevisionThreeSelectsNothing(String scope, String firms) {
        String csv = """
                nit;estado;ciiu
                900000000;ACTIVA;7110
                900000001;ACTIVA;7111
                900000002;ACTIVA;M7112
                900000003;ACTIVA;7120
                900000004;ACTIVA;G521002
                900000005;ACTIVA;H5210
                """;

        FirmCounter.Count count = TestExtracts.read(
                csv,
                Map.of(),
                it -> it.count(
                        new ClusterScope(new UUID(0, 0), scope, ""), Set.of(), TestExtracts.DAY, it.revision(null)));

        assertThat(LongStream.of(count.nits()).mapToObj(it -> String.valueOf(it % 10)))
                .containsExactly(firms.split(" "));
        assertThat(count.withoutCode()).isOne();
    }

    @Test
    void aFileWhoseCodesAreALetterAndSixDigitsIsOfRevisionThree() {
        int revision =
                TestExtracts.read("nit;estado;ciiu\n900000000;ACTIVA;G521102\n", Map.of(), it -> it.revision(null));

        assertThat(revision).isEqualTo(3);
    }

    private static long[] nits(List<Registration> register, Predicate<Registration> which) {
        return register.stream()
                .filter(which)
                .mapToLong(Registration::nit)
                .distinct()
                .sorted()
                .toArray();
    }

    private static String written(Registration it, Random random) {
        TaxId nit = new TaxId(String.valueOf(it.nit));
        return String.join(
                        ";",
                        any(
                                random,
                                List.of(
                                        nit.digits(),
                                        nit.toString(),
                                        "00000" + nit.digits(),
                                        nit.digits() + nit.checkDigit())),
                        any(
                                random,
                                it.active
                                        ? List.of("ACTIVA", "Activo")
                                        : List.of("Cancelada", "MATRÍCULA CANCELADA LEY 1429")),
                        String.format(
                                Locale.ROOT,
                                any(random, List.of("%d", "%04d", "D%04d", "%d.0", "%,d", "%04d - Nombre")),
                                it.code),
                        it.local ? any(random, List.of("MEDELLIN PARA ANTIOQUIA", "Cámara de Medellín")) : "BOGOTA")
                + "\n";
    }

    private static <T> T any(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
