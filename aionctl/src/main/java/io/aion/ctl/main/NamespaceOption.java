package io.aion.ctl.main;

import io.aion.ctl.Env;
import io.aion.ctl.cluster.Kubectl;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Moves {@code -n NAMESPACE} from the arguments into an environment variable. picocli can't handle this option: it may
 * appear anywhere, as with kubectl, and {@code -n 2} after a command means an instance number.
 */
record NamespaceOption(Env env, List<String> rest) {

    static NamespaceOption extract(Env env, String... args) {
        Map<String, String> variables = new HashMap<>(env.variables());
        List<String> rest = new ArrayList<>();
        for (int i = 0; i < args.length; i++) {
            String[] option = args[i].split("=", 2);
            boolean attached = option.length == 2;
            // The value follows "=", or is the next argument.
            String value = attached ? option[1] : i + 1 < args.length ? args[i + 1] : "";
            boolean isNamespace =
                    option[0].equals("--namespace") || (option[0].equals("-n") && (i == 0 || !value.matches("\\d+")));
            if (isNamespace && value.matches("[a-z0-9][a-z0-9-]*") && !rest.contains("--")) {
                variables.put(Kubectl.NAMESPACE, value);
                // Skip the value if it is a separate argument.
                i += attached ? 0 : 1;
            } else {
                rest.add(args[i]);
            }
        }
        return new NamespaceOption(
                new Env(
                        env.in(),
                        env.out(),
                        env.err(),
                        env.inIsTerminal(),
                        env.outIsTerminal(),
                        env.errIsTerminal(),
                        variables,
                        env.clock()),
                rest);
    }
}
