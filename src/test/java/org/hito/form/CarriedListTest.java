package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hito.form.TestForms.json;

import java.util.List;
import java.util.Map;
import org.hito.form.CarriedList.Row;
import org.hito.form.CarriedList.SourceRows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** A chamber's own form carries rows with properties alone. */
class CarriedListTest {

    private static final String FIELDS = "{'type':'textfield','key':'task','label':'Tarea',"
            + "'validate':{'maxLength':20},'properties':{'from':'activity, action'}},"
            + "{'type':'number','key':'year','label':'Año','properties':{'from':'end'}},"
            + "{'type':'select','key':'axis','label':'Eje','values':[{'value':'A','label':'A'}],'properties':{'from':'axis'}},"
            + "{'type':'textfield','key':'note','label':'Nota'}";

    private static final CarriedList ALL = carried("'from':'first.rows, second.rows','fromRows':'all'");

    @Test
    void oneRowInTwoSourcesIsOneRowAndOnlyTheFirstSourceGivesInitialRows() {
        List<Row> rows = ALL.rows(List.of(
                source("first", "{'_id':'1','activity':'Otra redacción'},{'_id':'8','activity':'FERIA.'}"),
                source(
                        "second",
                        "{'_id':'2','action':'Feria','end':'2028-01-31'},{'_id':'1','action':'Taller','axis':'A'},"
                                + "{'_id':'3','action':'Aplazada'}")));

        assertThat(ALL.initialRows(rows))
                .containsExactly(
                        json("{'_id':'1','task':'Otra redacción','axis':'A'}"),
                        json("{'_id':'8','task':'FERIA.','year':2028}"));
        assertThat(rows).hasSize(3).last().extracting(Row::source).isEqualTo("second");
    }

    @Test
    void aLongTextIsCarriedWholeAndAnOptionThatDoesNotFitIsLeftOpen() {
        List<Row> rows = ALL.rows(
                List.of(source("first", "{'activity':'Un texto de más\\nde veinte letras','axis':'B','note':'x'}")));

        assertThat(ALL.initialRows(rows)).containsExactly(json("{'task':'Un texto de más de veinte letras'}"));
    }

    @Test
    void draftedRowsAreOfferedButNeverInitial() {
        List<Row> rows = ALL.rows(List.of(
                source("second", "{'_id':'1','action':'Taller'}"),
                new SourceRows(
                        "second", rows("{'_id':'1','action':'Taller','axis':'A'},{'action':'Feria'},{}"), true)));

        assertThat(ALL.initialRows(rows)).containsExactly(json("{'_id':'1','task':'Taller'}"));
        assertThat(rows).extracting(Row::drafted).containsExactly(false, true);
    }

    @Test
    void aTickedListStartsEmptyAndLeavesOutWhatItsConditionSays() {
        CarriedList ticked = carried("'from':'first.rows','fromRows':'ticked','fromExcept':'=size > 5'");

        List<Row> rows = ticked.rows(List.of(source("first", "{'action':'a','size':9},{'action':'b','size':1}")));

        assertThat(rows).extracting(Row::values).containsExactly(json("{'task':'b'}"));
        assertThat(ticked.initialRows(rows)).isEmpty();
    }

    @Test
    void eachOwnRowStandsForOneCarriedRowAndItsIdDecidesBeforeItsName() {
        List<Row> rows = ALL.rows(List.of(source(
                "first", "{'_id':'1','action':'Taller'},{'_id':'2','action':'Taller'},{'_id':'3','action':'Feria'}")));

        assertThat(ALL.match(RowIds.rows(rows("{'task':'taller'},{'_id':'1','task':'Feria'},{'task':'Nueva'}")), rows))
                .isEqualTo(Map.of(0, 1, 1, 0));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'from':'first.rows, second.rows' | properties.from",
                "'from':'first.rows','fromRows':'some' | properties.fromRows",
                "'fromRows':'all' | properties.fromRows",
                "'from':'first.rows','fromRows':'all','fromExcept':'size' | =",
                "'oneOf':'rows.task' | properties.oneOf"
            })
    void aWrongPropertyIsRefusedWithItsRemedy(String properties, String remedy) {
        assertThatThrownBy(() -> carried(properties))
                .isInstanceOf(UnsupportedFormSchemaException.class)
                .hasMessageContaining(remedy);
    }

    private static CarriedList carried(String properties) {
        FormSchema form = TestForms.form("{'type':'dynamiclist','path':'rows','label':'Filas','allowAddRemove':true,"
                + "'properties':{" + properties + "},'components':[" + FIELDS + "]}");
        return CarriedList.of(form.lists().get(0)).orElseThrow();
    }

    private static SourceRows source(String name, String rows) {
        return new SourceRows(name, rows(rows), false);
    }

    private static JsonNode rows(String rows) {
        return json("{'rows':[" + rows + "]}").path("rows");
    }
}
