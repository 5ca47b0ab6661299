package org.hito.dashboard.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.organisation.register.KnownFirm;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks that the search finds firms and pages by what people call them. */
@HitoTest
class EverydayWordsTest {

    @Autowired
    ApplicationContext context;

    @ParameterizedTest
    @CsvSource({
        "Andinita S.A.S., Andinita SAS",
        "Llanerita SAS, Llanerita S. A. S.",
        "Caleñita S.A. E.S.P., calenita sa esp"
    })
    void findsAFirmHoweverItsLegalFormIsWritten(String name, String typed) {
        MoneyFixture fixture = new MoneyFixture(context);
        JsonNode data = JsonMapper.shared().readTree("{\"name\":\"" + name + "\"," + KnownFirm.JSON + "}");
        String firm = fixture.post(201, "/api/actors", Map.of("data", data))
                .path("id")
                .asString();

        assertThat(fixture.page("/search?q=" + typed)).contains(firm);
        assertThat(fixture.page("/actors?q=" + typed)).contains(firm);
    }

    @Test
    void findsPagesByWhatPeopleDoThere() {
        MoneyFixture fixture = new MoneyFixture(context);

        assertThat(fixture.page("/search?q=presupuesto")).contains(fixture.stage.initiative() + "/funding");
        assertThat(fixture.page("/search?q=importar"))
                .contains("/actors/imports", fixture.stage.initiative() + "/movements");
        assertThat(fixture.api.page(fixture.bean(CreationFixture.class).chair(fixture.stage), "/search?q=importar"))
                .doesNotContain("/actors/imports");
    }
}
