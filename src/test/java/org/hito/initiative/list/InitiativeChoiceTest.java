package org.hito.initiative.list;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.hito.initiative.list.InitiativeChoice.Option;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** Checks that a search that matches a single initiative selects it directly. */
class InitiativeChoiceTest {

    private static final Option COFFEE = new Option(new UUID(0, 1), "Café");
    private static final Option COFFEE_TOO = new Option(new UUID(0, 2), "Café de altura");

    @BeforeEach
    void ask() {
        MockHttpServletRequest request = new MockHttpServletRequest("GET", "/projects");
        request.setQueryString("kind=PORTAL&called=caf%C3%A9&after=x&initiative=");
        RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(request));
    }

    @AfterEach
    void forget() {
        RequestContextHolder.resetRequestAttributes();
    }

    @Test
    void singleMatchIsSelectedAndOtherFiltersAreKept() {
        assertThat(choice(List.of(COFFEE), null).urlOfSingleMatch("/projects"))
                .contains("/projects?kind=PORTAL&initiative=" + COFFEE.id());
        assertThat(choice(List.of(COFFEE, COFFEE_TOO), COFFEE.id()).urlOfSingleMatch("/projects"))
                .as("beside the one that was chosen before")
                .contains("/projects?kind=PORTAL&initiative=" + COFFEE_TOO.id());
    }

    @Test
    void nothingIsSelectedWithoutASingleNewMatch() {
        assertThat(choice(List.of(COFFEE, COFFEE_TOO), null).urlOfSingleMatch("/projects"))
                .isEmpty();
        assertThat(choice(List.of(), null).urlOfSingleMatch("/projects")).isEmpty();
        assertThat(choice(List.of(COFFEE), COFFEE.id()).urlOfSingleMatch("/projects"))
                .isEmpty();
        assertThat(new InitiativeChoice(List.of(COFFEE), false, "", null).urlOfSingleMatch("/projects"))
                .as("a list that is short enough")
                .isEmpty();
    }

    private static InitiativeChoice choice(List<Option> options, UUID chosen) {
        return new InitiativeChoice(options, true, "café", chosen);
    }
}
