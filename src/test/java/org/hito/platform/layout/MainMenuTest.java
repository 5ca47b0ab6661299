package org.hito.platform.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.hito.identity.Role;
import org.junit.jupiter.api.Test;

class MainMenuTest {

    private static final MenuEntry HOME = MenuEntry.of(MenuSection.HOME, 10, "home", "/");
    private static final MenuEntry LIST =
            MenuEntry.of(MenuSection.INITIATIVES, 10, "list", "/initiatives").including("/cockpit");
    private static final MenuEntry AGENDA =
            MenuEntry.of(MenuSection.COUNCILS, 10, "agenda", "/cockpit/council").onlyFor(Role.DIRECTOR);
    private static final MenuEntry MINUTES = MenuEntry.of(MenuSection.COUNCILS, 20, "minutes", "/minutes");
    private static final List<MenuEntry> ENTRIES = List.of(MINUTES, AGENDA, LIST, HOME);

    @Test
    void aSectionOpensTheFirstPageThatTheRoleSees() {
        assertThat(menu("DIRECTOR", "/").sections())
                .extracting(MainMenu.Section::path)
                .containsExactly("/", "/initiatives", "/cockpit/council");
        assertThat(menu("AUDITOR", "/").sections())
                .extracting(MainMenu.Section::path)
                .containsExactly("/", "/initiatives", "/minutes");
    }

    @Test
    void theLongestMatchOfWholeSegmentsIsCurrent() {
        assertThat(menu("DIRECTOR", "/").current()).isEqualTo(HOME);
        assertThat(menu("DIRECTOR", "/cockpit").current()).isEqualTo(LIST);
        assertThat(menu("DIRECTOR", "/cockpit/council").current()).isEqualTo(AGENDA);
        assertThat(menu("DIRECTOR", "/minutes/7").current()).isEqualTo(MINUTES);
        assertThat(menu("DIRECTOR", "/minutes-old").current()).isNull();
    }

    @Test
    void subNavigationAppearsOnListsThatHaveSiblings() {
        assertThat(menu("DIRECTOR", "/minutes").subNavigation()).containsExactly(AGENDA, MINUTES);
        assertThat(menu("DIRECTOR", "/minutes/7").subNavigation()).isEmpty();
        assertThat(menu("AUDITOR", "/minutes").subNavigation()).isEmpty();
    }

    @Test
    void guestsAndAnonymousVisitorsHaveNoMenu() {
        assertThat(new MainMenu(ENTRIES, null, "/").sections()).isEmpty();
        assertThat(new MainMenu(ENTRIES, new LayoutUserProvider.Person("Ana", List.of("FIRM"), true), "/").sections())
                .isEmpty();
    }

    private static MainMenu menu(String role, String path) {
        return new MainMenu(ENTRIES, new LayoutUserProvider.Person("Ana", List.of(role), false), path);
    }
}
