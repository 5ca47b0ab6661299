package org.hito.simulation;

import java.util.List;

/** The reasons for which Hito may refuse to correct a step. A gap that opens or closes is none of them. */
final class CorrectionRefusals {

    private static final List<String> REASONS = List.of(
            "ya se presentó con este expediente",
            "ya aprobó el hito",
            "ya dependen los pasos que siguieron",
            "ya se envió al Consejo Asesor",
            "determina los pasos del proceso",
            "Ya se recibieron",
            "antes de unirlas",
            "La iniciativa está");

    private CorrectionRefusals() {}

    static boolean isValid(Reply reply) {
        return REASONS.stream().anyMatch(reply.summary()::contains);
    }
}
