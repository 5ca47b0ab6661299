package org.hito.dashboard.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

@HitoTest
class NameSearchTest {

    /** More results than the search shows. */
    private static final int MANY = 21;

    @Autowired
    NameSearch nameSearch;

    @Autowired
    CreationFixture fixture;

    @Autowired
    Community community;

    @Autowired
    As as;

    @Autowired
    JdbcClient jdbc;

    @Test
    void prefixMatchesComeFirstEvenWhenResultsExceedTheLimit() {
        String mark = "w" + UUID.randomUUID().toString().substring(0, 8);
        for (int i = 0; i < MANY; i++) {
            named("A " + mark + " " + i);
        }
        named(mark + " al frente");

        NameSearch.Found found = community.as(as.view("auditor").id(), () -> nameSearch.find(mark, MANY - 1));

        List<String> names = found.initiatives().stream().map(it -> it.name()).toList();
        assertThat(names).startsWith(mark + " al frente").hasSize(MANY - 1).doesNotHaveDuplicates();
    }

    private void named(String name) {
        UUID initiative = fixture.registered().initiative();
        community.as(
                as.view("admin").id(),
                () -> community.inTransaction(() -> jdbc.sql("UPDATE initiative SET name = ? WHERE id = ?")
                        .params(name, initiative)
                        .update()));
    }
}
