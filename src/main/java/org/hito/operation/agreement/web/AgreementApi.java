package org.hito.operation.agreement.web;

import java.util.UUID;
import org.hito.operation.agreement.AgreementView;
import org.hito.operation.agreement.ReadAgreement;
import org.hito.operation.agreement.SignAgreement;
import org.hito.operation.agreement.WriteAgreement;
import org.hito.platform.Ids;
import org.hito.command.SentForm;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The agreement of members, for programs. */
@RestController
@RequestMapping("/api/initiatives/{id}/agreement")
class AgreementApi {

    private final ReadAgreement read;
    private final WriteAgreement write;
    private final SignAgreement sign;

    AgreementApi(ReadAgreement read, WriteAgreement write, SignAgreement sign) {
        this.read = read;
        this.write = write;
        this.sign = sign;
    }

    @GetMapping
    AgreementView agreement(@PathVariable String id) {
        return read.of(Ids.ofInitiative(id));
    }

    /** A new version, by the form {@code write-agreement}; everybody signs it again. */
    @PostMapping
    AgreementView write(@PathVariable String id, @RequestBody SentForm sent) {
        UUID initiative = Ids.ofInitiative(id);
        write.submitted(initiative, sent);
        return read.of(initiative);
    }

    /** A signature on paper, by the form {@code sign-agreement}. */
    @PostMapping("/signatures")
    AgreementView record(@PathVariable String id, @RequestBody SentForm sent) {
        UUID initiative = Ids.ofInitiative(id);
        sign.submitted(initiative, sent);
        return read.of(initiative);
    }

    /** The caller signs for an organisation. */
    @PostMapping("/signatures/{organisation}")
    AgreementView sign(@PathVariable String id, @PathVariable String organisation) {
        UUID initiative = Ids.ofInitiative(id);
        sign.withAccount(initiative, of(organisation));
        return read.of(initiative);
    }

    static UUID of(String organisation) {
        return Ids.of(organisation, "problem.agreement-not-yours");
    }
}
