package org.hito.platform.community;

import java.util.List;

/**
 * The organisation that is legally responsible for the community's personal data (Ley 1581 de 2012, art. 12).
 *
 * @param address a postal or an email address
 * @param policy the web address of its privacy policy
 */
public record DataController(String name, String address, String phone, String policy) {

    public static final String NAME = "CONTROLLER_NAME";
    public static final String ADDRESS = "CONTROLLER_ADDRESS";
    public static final String PHONE = "CONTROLLER_PHONE";
    public static final String POLICY = "PRIVACY_POLICY";

    /** The community settings, in the order of the components. */
    public static final List<String> SETTINGS = List.of(NAME, ADDRESS, PHONE, POLICY);

    /** The arguments of the texts that name the controller. */
    public Object[] arguments() {
        return new Object[] {name, address, phone, policy};
    }
}
