package org.hito.operation.agreement.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.operation.agreement.AgreementView;
import org.hito.operation.agreement.ReadAgreement;
import org.hito.platform.Ids;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint for an initiative's members' agreement. */
@RestController
@RequestMapping("/api/initiatives/{id}/agreement")
class AgreementApi {

    private final ReadAgreement read;

    AgreementApi(ReadAgreement read) {
        this.read = read;
    }

    @GetMapping
    @Operation(summary = "Read the agreement of an initiative with its signatures")
    AgreementView agreement(@PathVariable String id) {
        return read.of(Ids.ofInitiative(id));
    }
}
