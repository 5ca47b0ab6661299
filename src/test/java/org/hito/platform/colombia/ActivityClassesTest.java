package org.hito.platform.colombia;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Economic activity classes can be found by their everyday names. */
class ActivityClassesTest {

    private static List<String> found(String typed) {
        return ActivityClasses.search(typed, 12).stream()
                .map(ActivityClass::code)
                .toList();
    }

    @Test
    void searchFindsAClassByCodeSynonymOrInflectedWord() {
        assertThat(found("energía")).startsWith("3511", "3512", "3513", "3514");
        assertThat(found("muebles")).startsWith("3110");
        assertThat(found("Fabricacion de MUEBLE")).containsExactly("3110");
        assertThat(found("ropa")).containsExactly("1410");
        assertThat(found("zapatos")).containsExactly("1521", "1522");
        assertThat(found("351")).hasSize(4);
        assertThat(found("3110")).containsExactly("3110");
        assertThat(found("unicornios")).isEmpty();
        assertThat(found("de la")).isEmpty();
        assertThat(found("")).isEmpty();
    }

    @Test
    void resolvesOnlyTextThatMatchesExactlyOneClass() {
        assertThat(ActivityClasses.resolve("fabricación de muebles"))
                .map(ActivityClass::code)
                .contains("3110");
        assertThat(ActivityClasses.resolve("3110 Fabricación de muebles"))
                .map(ActivityClass::code)
                .contains("3110");
        assertThat(ActivityClasses.resolve("energía")).isEmpty();
    }

    @Test
    void theListIsCompleteAndEachClassHasAShortName() {
        List<ActivityClass> all = "0123456789"
                .chars()
                .mapToObj(Character::toString)
                .flatMap(it -> ActivityClasses.search(it, 1000).stream())
                .toList();

        assertThat(all).hasSize(502).doesNotHaveDuplicates().allSatisfy(it -> {
            assertThat(it.code()).matches("[0-9]{4}");
            assertThat(it.shortName()).isNotBlank().hasSizeLessThanOrEqualTo(100);
        });
    }
}
