package org.hito.finance.yearend;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.Random;
import java.util.stream.IntStream;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.JsonNode;

/** Compares Hito with books that are kept outside it, across New Year. {@code -Dhito.books.seeds=3-7} chooses the seeds. */
@HitoTest
@AtDepth(Depth.CI)
class TrueBooksIT {

    @Autowired
    ApplicationContext context;

    /** The test server has no autovacuum. With the plans for empty tables, each seed would take longer than the one before. */
    @BeforeEach
    void updateStatistics(@Value("${spring.datasource.url}") String url) throws SQLException {
        try (var superuser = TestPostgres.asSuperuser(url);
                var statement = superuser.createStatement()) {
            statement.execute("ANALYZE contribution, contribution_movement, project, project_spending");
        }
    }

    static IntStream seeds() {
        String[] range =
                System.getProperty("hito.books.seeds", Depth.of("1-3", "1-200")).split("-");
        return IntStream.rangeClosed(Integer.parseInt(range[0]), Integer.parseInt(range[range.length - 1]));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyContributionEndsWithItsTrueFigures(int seed) {
        Random random = new Random(seed * 7919L);
        MoneyFixture money = new MoneyFixture(context);
        TrueBooks books = new TrueBooks(random, money.today.getYear() - 2);
        Bookkeeper bookkeeper = new Bookkeeper(money, books, random);

        AgencyBooks agency = new AgencyBooks(money, new MoneyFixture(context), books.october, random);

        agency.enter(bookkeeper.project);
        bookkeeper.work();

        for (TrueBooks.Fund fund : TrueBooks.Fund.values()) {
            JsonNode it = money.contribution(bookkeeper.pledges.get(fund));
            assertThat(new TrueBooks.Figures(
                            it.path("received").asLong(),
                            it.path("spent").asLong(),
                            it.path("balance").asLong(),
                            it.path("outstanding").asLong()))
                    .as("seed %d, %s, after %s", seed, fund, bookkeeper.log)
                    .isEqualTo(books.figures(fund));
        }
        assertThat(money.get("/api/projects/" + bookkeeper.project)
                        .at("/budget/spent")
                        .asLong())
                .isEqualTo(books.figures(TrueBooks.Fund.PROJECT).spent() + agency.pesoValues());

        agency.close();

        agency.assertStatements(money.bean(CreationFixture.class).person("auditor", "AUDITOR"));
        bookkeeper.pledges.forEach((fund, id) -> assertThat(
                        money.contribution(id).path("settledAtClosure").asLong())
                .as("left at the closure, of %s", fund)
                .isEqualTo(books.figures(fund).balance()));
        assertThat(money.differences()).isEmpty();
    }
}
