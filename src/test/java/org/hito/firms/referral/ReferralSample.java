package org.hito.firms.referral;

import java.util.List;
import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

/**
 * Test data for the generic correction and annulment test: a firm's need that was referred to the wrong bank, and
 * therefore counts as answered.
 */
class ReferralSample implements RecordSample {

    @Override
    public String type() {
        return "referral";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        Map<String, Object> need = Map.of(
                "firm",
                fixture.firm("Telares"),
                "what",
                "Capital de trabajo",
                "area",
                "FINANCE",
                "source",
                "VISIT",
                "saidOn",
                fixture.today);
        String page = "/needs/"
                + fixture.submit(201, fixture.path() + "/needs", need)
                        .path("id")
                        .asString();
        Map<String, Object> referral = Map.of("institution", "Banco del Norte", "referredOn", fixture.today);
        return new Mistake(
                () -> fixture.submit(201, "/api" + page + "/referrals", referral)
                        .path("id")
                        .asString(),
                Map.of("institution", "Banco del Valle", "notes", "Llevar balances"),
                id -> page,
                "Banco del Norte",
                "Banco del Valle");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of(fixture.path() + "/needs");
    }
}
