package org.hito.finance.allocation;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Splits an amount in proportion to balances, in whole pesos where possible and without losing any. */
final class LargestRemainder {

    private record Quota(UUID owner, BigDecimal balance, BigDecimal whole, BigDecimal remainder) {}

    private LargestRemainder() {}

    /**
     * Returns the positive parts. None exceeds its balance, so they add up to less than the amount if the balances do. Of equal
     * remainders, the first in the map is rounded up.
     */
    static Map<UUID, BigDecimal> split(BigDecimal amount, Map<UUID, BigDecimal> balances) {
        BigDecimal total =
                balances.values().stream().filter(it -> it.signum() > 0).reduce(BigDecimal.ZERO, BigDecimal::add);
        BigDecimal covered = amount.min(total);
        List<Quota> quotas = balances.entrySet().stream()
                .filter(it -> it.getValue().signum() > 0)
                .map(it -> {
                    BigDecimal[] division = covered.multiply(it.getValue()).divideAndRemainder(total);
                    return new Quota(it.getKey(), it.getValue(), division[0].setScale(0), division[1]);
                })
                .sorted(Comparator.comparing(Quota::remainder).reversed())
                .toList();
        BigDecimal rest = quotas.stream().map(Quota::whole).reduce(covered, BigDecimal::subtract);
        Map<UUID, BigDecimal> parts = new LinkedHashMap<>();
        for (Quota quota : quotas) {
            BigDecimal extra = rest.min(BigDecimal.ONE).min(quota.balance().subtract(quota.whole()));
            parts.put(quota.owner(), quota.whole().add(extra));
            rest = rest.subtract(extra);
        }
        parts.values().removeIf(it -> it.signum() == 0);
        return parts;
    }
}
