package io.aion.ctl.command;

import picocli.CommandLine.Command;

/** Base class for commands that have {@code --help} and {@code --version}, and need no running AION. */
@Command(mixinStandardHelpOptions = true, versionProvider = RootCommand.Version.class)
public abstract class LocalCommand extends Subcommand {}
