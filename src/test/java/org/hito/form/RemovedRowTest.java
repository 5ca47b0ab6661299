package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.form.TestForms.json;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.StaticMessageSource;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A removed row comes back as it was, and nothing else changes. */
class RemovedRowTest {

    private static final FormSchema FORM =
            TestForms.form("{'type':'dynamiclist','path':'rows','label':'Filas','allowAddRemove':true,'components':["
                    + "{'type':'textfield','key':'name','label':'Nombre'},"
                    + "{'type':'checkbox','key':'active','label':'Activa','defaultValue':true},"
                    + "{'type':'filepicker','key':'letter','label':'Carta'},"
                    + "{'type':'textfield','key':'after','label':'Después de','properties':{'rowNumbers':'true'}}]}");

    private final MultiValueMap<String, String> page = new LinkedMultiValueMap<>();
    private JsonNode rows;
    private List<RemovedRow> offers;

    @Test
    void aRowComesBackInItsPlaceAndWhatWasTypedSinceStays() {
        show("{'name':'A'},{'name':'B','active':false,'letter':['d1']},{'name':'C'}");

        press("remove", 'b');
        assertThat(offers).extracting(RemovedRow::name).containsExactly("B");
        page.set("rows[1].name", "Changed");
        press("up", 'c');
        press("restore", 'b');

        assertThat(rows.findValuesAsString("name")).containsExactly("Changed", "A", "B");
        assertThat(RowIds.of(rows.get(2))).isEqualTo(id('b'));
        assertThat(rows.get(2).path("letter").toString()).isEqualTo("[\"d1\"]");
        assertThat(rows.get(2).path("active").toString()).isEqualTo("false");
        assertThat(offers).isEmpty();
    }

    @Test
    void eachOfSeveralRowsComesBackOnce() {
        show("{'name':'A'},{'name':'B'},{'name':'C'}");
        press("remove", 'a');
        press("remove", 'b');
        assertThat(offers).extracting(RemovedRow::name).containsExactly("A", "B");

        press("restore", 'a');
        press("restore", 'b');
        press("restore", 'b');

        assertThat(rows.findValuesAsString("name")).containsExactly("A", "B", "C");
    }

    @Test
    void numbersThatReferToRowsAreAsBefore() {
        show(
                "{'name':'A'},{'name':'B','after':'1, 3'},{'name':'C'},{'name':'D','after':'2, 3'},{'name':'E','after':'2'}");

        press("remove", 'b');
        assertThat(rows.findValuesAsString("after")).containsExactly("2", "");
        press("restore", 'b');

        assertThat(rows.findValuesAsString("after")).containsExactly("1, 3", "2, 3", "2");
    }

    @Test
    void aBlankRowIsNotOffered() {
        show("{'name':'A'},{'name':'B'}");
        page.set("rows[1].name", " ");
        page.set("rows[1].active", "true");

        press("remove", 'b');

        assertThat(rows).hasSize(1);
        assertThat(offers).isEmpty();
    }

    /** The rows get the ids of the letters a, b, c and so on. */
    private void show(String list) {
        rows = json("{'rows':[" + list + "]}").path("rows");
        for (int i = 0; i < rows.size(); i++) {
            ((ObjectNode) rows.get(i)).put(RowIds.KEY, id((char) ('a' + i)));
        }
        offers = List.of();
        fillPage();
    }

    private void press(String verb, char row) {
        page.set("_action", verb + ":rows:" + id(row));
        ObjectNode data = HtmlFormDecoder.edit(FORM, page, json("{}"));
        rows = data.path("rows");
        offers = FormView.of(FORM, data, List.of(), new StaticMessageSource(), Locale.ROOT)
                .nodes()
                .get(0)
                .removedRows(page);
        fillPage();
    }

    private void fillPage() {
        page.clear();
        HtmlFormEncoder.replace(FORM.lists().get(0), rows, page, Locale.ROOT);
        for (int i = 0; i < rows.size(); i++) {
            page.add("_shown", "rows[" + i + "].active");
            page.remove("rows[" + i + "].active", List.of("false"));
        }
        offers.forEach(it -> page.addAll(it.parameters()));
    }

    private static String id(char letter) {
        return String.valueOf(letter).repeat(12);
    }
}
