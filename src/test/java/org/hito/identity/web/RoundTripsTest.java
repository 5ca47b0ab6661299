package org.hito.identity.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import java.util.List;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.Statements;
import org.hito.testing.Statements.Statement;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/** Checks that identifying the current user takes one SQL statement per request, and writes nothing. */
@HitoTest
class RoundTripsTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void tokenPersonAndRolesAreLoadedInOneStatement() throws Exception {
        var director = as.person("director");
        mvc.perform(get("/api/me").with(director)).andExpect(status().isOk());
        List<Statement> asked =
                Statements.of(() -> mvc.perform(get("/api/me").with(director)).andExpect(status().isOk()));
        assertThat(asked).filteredOn(it -> it.sql().contains("person p")).hasSize(1);
        assertThat(asked).filteredOn(it -> it.sql().contains("access_token")).hasSize(1);
        assertThat(asked).isNotEmpty().noneMatch(it -> it.sql().startsWith("UPDATE"));
    }

    @Test
    void pageLoadsTheCurrentUserOnce() throws Exception {
        var director = as.visitor("director");
        List<Statement> asked =
                Statements.of(() -> mvc.perform(get("/me").with(director)).andExpect(status().isOk()));
        assertThat(asked).filteredOn(it -> it.sql().contains("FROM person p")).hasSize(1);
    }

    @Test
    void pageOnlyReadsARecentlyUsedSession() throws Exception {
        var director = as.visitor("director");
        mvc.perform(get("/me").with(director)).andExpect(status().isOk());
        List<Statement> asked =
                Statements.of(() -> mvc.perform(get("/me").with(director)).andExpect(status().isOk()));
        assertThat(asked)
                .filteredOn(it -> it.sql().contains("SPRING_SESSION"))
                .isNotEmpty()
                .allMatch(it -> it.sql().startsWith("SELECT"));
    }
}
