package org.hito.organisation.listing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.hito.platform.text.NameNormaliser;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Tests which rows count as renamed. */
class RenamedRowTest {

    @Test
    void aRowWithAnIdIsFollowedToAnyPosition() {
        assertThat(between(
                        "{'_id':'1','name':'Universidad'},{'_id':'2','name':'Envasadora'}",
                        "{'_id':'2','name':'Mieles'}"))
                .containsExactly(new RenamedRow("Envasadora", "Mieles", false));
    }

    @Test
    void aNewRowInThePlaceOfARemovedOneRenamesNothing() {
        assertThat(between("{'_id':'1','name':'Envasadora'}", "{'_id':'2','name':'Mieles'}"))
                .isEmpty();
        assertThat(between("{'name':'Universidad','kind':'ACADEMIA'}", "{'name':'Mieles','kind':'FIRM'}"))
                .isEmpty();
    }

    @Test
    void namesThatChangeRowsRenameNothing() {
        assertThat(between(
                        "{'_id':'1','name':'Hilos'},{'_id':'2','name':'Mieles'}",
                        "{'_id':'1','name':'Mieles'},{'_id':'2','name':'Hilos'}"))
                .isEmpty();
    }

    @Test
    void aRowWithoutAnIdIsGuessedFromItsOtherCellsOrItsSpelling() {
        assertThat(
                        between(
                                "{'name':'Universidad','kind':'ACADEMIA'},{'name':'Envasadora','kind':'FIRM'},{'name':'Cordilera'}",
                                "{'name':'Cordillera','kind':'FIRM'},{'name':'Mieles','kind':'FIRM','anchor':false,'size':null}"))
                .containsExactly(
                        new RenamedRow("Cordilera", "Cordillera", true), new RenamedRow("Envasadora", "Mieles", true));
    }

    @Test
    void nothingIsGuessedIfTwoRowsFit() {
        assertThat(between(
                        "{'name':'Hilos','kind':'FIRM'},{'name':'Envasadora','kind':'FIRM'}",
                        "{'name':'Mieles del Altiplano','kind':'FIRM'}"))
                .isEmpty();
    }

    private static List<RenamedRow> between(String before, String after) {
        return RenamedRow.between(rows(before), rows(after), NameNormaliser::of);
    }

    private static List<ParticipantList.Row> rows(String rows) {
        String answers = "{'actors':[" + rows + "]}";
        return ParticipantList.rows("identify-actors", JsonMapper.shared().readTree(answers.replace('\'', '"')));
    }
}
