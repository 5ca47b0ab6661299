package org.hito.dashboard.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.math.BigDecimal;
import java.text.NumberFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.platform.list.ListView;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/** The order, filters and totals of the lists in the main menu. */
@DemoTest
class MainListsTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @ParameterizedTest
    @CsvSource({
        "/actors,name",
        "/initiatives,name",
        "/initiatives,status",
        "/projects,budget",
        "/decisions,date",
        "/decisions,initiative",
        "/inbox,title"
    })
    void aColumnSortsInBothDirections(String path, String column) throws Exception {
        ListView<?> ascending = list(path + "?sort=" + column);
        ListView<?> descending = list(path + "?sort=-" + column);

        assertThat(ascending.rows().get(0).title())
                .isNotEqualTo(descending.rows().get(0).title());
        assertThat(ascending.rows()).hasSameSizeAs(list(path).rows());
        assertThat(ascending.groups()).extracting(it -> it.heading()).containsOnlyNulls();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/actors?kind=FIRM&size=SMALL",
                "/initiatives?status=OPERATING",
                "/projects?stage=CLOSED",
                "/decisions?outcome=APPROVED_WITH_CONDITIONS",
                "/inbox?type=TASK"
            })
    void aFilterFindsTheSameRowsAsInTheApi(String path) throws Exception {
        List<String> ids = new Api(mvc, as)
                .get(as.view("director").id(), "/api" + path)
                .required("items")
                .valueStream()
                .map(it -> it.path("id").asString())
                .toList();

        assertThat(list(path).rows())
                .isNotEmpty()
                .zipSatisfy(ids, (row, id) -> assertThat(row.title().path()).endsWith(id));
    }

    @Test
    void decisionsWithAReviewCanBeSorted() throws Exception {
        for (String column : List.of("title", "initiative", "outcome", "review")) {
            assertThat(list("/decisions?review=PLANNED&sort=" + column).rows())
                    .hasSameSizeAs(list("/decisions?review=PLANNED").rows());
        }
    }

    @Test
    void theLedgerFindsAnAmountAsPeopleWriteIt() throws Exception {
        LedgerEntry entry = entries("").get(0);
        String typed = NumberFormat.getInstance(Locale.forLanguageTag("es-CO")).format(entry.amount());

        for (String search :
                List.of(typed, "$" + typed, typed + "COP", entry.amount().toPlainString())) {
            assertThat(entries("q=" + search))
                    .contains(entry)
                    .allMatch(it -> it.amount().abs().compareTo(entry.amount().abs()) == 0);
        }
    }

    @Test
    void theTotalsOfTheLedgerFollowItsFilters() throws Exception {
        LedgerEntry entry = entries("").get(5);

        for (String query : List.of(
                "from=" + entry.day() + "&to=" + entry.day(),
                "q=" + entry.amount().toPlainString())) {
            BigDecimal total = ((List<?>) attribute("/movements?" + query, "totals"))
                    .stream()
                            .map(LedgerEntries.LedgerTotal.class::cast)
                            .map(it -> it.received().add(it.spent()))
                            .reduce(BigDecimal.ZERO, BigDecimal::add);
            assertThat(total)
                    .isNotZero()
                    .isEqualByComparingTo(
                            entries(query).stream().map(LedgerEntry::amount).reduce(BigDecimal.ZERO, BigDecimal::add));
        }
    }

    @Test
    void receivablesShowNoTotalOfRowsThatAreFilteredOut() throws Exception {
        assertThat(list("/charges?status=").totals()).hasSize(3);
        assertThat(new Api(mvc, as).page(as.view("director").id(), "/charges?q=nadieasi"))
                .doesNotContainPattern("\\d\\hCOP");
    }

    private List<LedgerEntry> entries(String query) throws Exception {
        return list("/movements?" + query).items().stream()
                .map(LedgerEntry.class::cast)
                .toList();
    }

    private ListView<?> list(String path) throws Exception {
        return (ListView<?>) attribute(path, "list");
    }

    private Object attribute(String path, String name) throws Exception {
        var page =
                mvc.perform(get(path).with(as.visitor("director"))).andReturn().getModelAndView();
        return Objects.requireNonNull(Objects.requireNonNull(page).getModel().get(name), path);
    }
}
